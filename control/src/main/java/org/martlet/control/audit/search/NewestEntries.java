package org.martlet.control.audit.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import com.google.common.hash.Hashing;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// One page: the newest of the entries that it is given, in any order. Equal entries count once,
/// since processes may share their files. No entry between its first and its last one is left out.
///
/// - Bound: the limit, and [#MAX_CHARS] unless it has only one entry.
/// - Threads: one at a time.
final class NewestEntries {
  static final int MAX_CHARS = 1 << 20;

  private final NavigableMap<String, JsonNode> entries = new TreeMap<>();
  private final String before;
  private final int limit;
  private String end = "";
  private long chars;

  NewestEntries(String before, int limit) {
    this.before = before;
    this.limit = limit;
  }

  /// Whether an entry of that time can belong to the page.
  boolean mayTake(String time) {
    return time.compareTo(before) < 0 && !endsAfter(time);
  }

  boolean endsAfter(String time) {
    return time.compareTo(end) < 0 && !end.startsWith(time);
  }

  void add(JsonNode entry) {
    String line = entry.toString();
    String position =
        String.join(
            "_",
            entry.path("time").asString(""),
            Strings.padStart(Long.toHexString(entry.path("seq").asLong(0)), 16, '0'),
            Hashing.murmur3_128().hashString(line, UTF_8).toString());
    if (position.compareTo(before) < 0
        && position.compareTo(end) >= 0
        && entries.put(position, entry) == null) {
      chars += line.length();
    }
    while (entries.size() > (chars > MAX_CHARS ? 1 : limit)) {
      dropOldest();
      end = entries.firstKey();
    }
  }

  /// Leaves all that is older than a position to the next page.
  void endAt(String position) {
    end = position.compareTo(end) > 0 ? position : end;
    while (entries.lowerKey(end) != null) {
      dropOldest();
    }
  }

  private void dropOldest() {
    chars -= entries.pollFirstEntry().getValue().toString().length();
  }

  /// The newest first.
  List<JsonNode> entries() {
    return List.copyOf(entries.reversed().values());
  }

  /// The position before which the next page begins; empty if there are no older entries.
  String next() {
    return end;
  }
}
