package org.martlet.control.audit.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.audit.AuditQuery;
import org.martlet.common.json.Json;
import org.martlet.control.audit.AuditFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// One search of a directory. Lines need not be in the order of their times: processes share the
/// files, and clocks are set back. So it looks at the time of every line, from the last to the
/// first, and parses only those that can belong to the page.
///
/// It takes no lock. Files only get higher numbers, so a rotation shows it a file twice at worst.
///
/// - Threads: one platform thread; blocks.
final class FileSearch {
  /// Longer than any entry.
  private static final int BLOCK = 1 << 20;

  private static final String START = "{\"time\":\"";
  private static final int TIME_LENGTH = 24;

  /// How much earlier than its entries a file's time may be.
  private static final Duration SKEW = Duration.ofHours(1);

  private final AuditQuery query;
  private final BooleanSupplier isLate;
  private final NewestEntries page;

  /// What a line must contain, as JSON writes it.
  private final List<String> parts;

  private String fault = "";

  /// @param next as in [NewestEntries]
  /// @param fault why entries may be missing, or empty
  record Found(List<JsonNode> entries, String next, String fault) {}

  FileSearch(AuditQuery query, BooleanSupplier isLate) {
    this.query = query;
    this.isLate = isLate;
    this.page = new NewestEntries(query.before(), query.limit());
    this.parts =
        Stream.of(query.user(), query.text(), query.outcome().map(Enum::name).orElse(""))
            .filter(part -> !part.isEmpty())
            .map(part -> lower(Json.text(part)))
            .map(quoted -> quoted.substring(1, quoted.length() - 1))
            .toList();
  }

  Found in(Path directory, int keptFiles) {
    for (int age = 0; age <= keptFiles; age++) {
      for (Kind kind : query.kind().map(List::of).orElse(List.of(Kind.values()))) {
        Path file = AuditFiles.file(directory, kind, age);
        try {
          read(file);
        } catch (NoSuchFileException e) {
          // There have not been so many entries.
        } catch (IOException e) {
          fault = "it cannot read " + file + ": " + e.getMessage();
        }
      }
    }
    if (!Files.isDirectory(directory)) {
      fault = "its directory " + directory + " is missing";
    }
    return new Found(page.entries(), page.next(), fault);
  }

  private void read(Path file) throws IOException {
    Instant written = Files.getLastModifiedTime(file).toInstant();
    if (page.endsAfter(AuditEntry.TIME.format(written.plus(SKEW)))) {
      return;
    }
    try (FileChannel channel = FileChannel.open(file, LinkOption.NOFOLLOW_LINKS)) {
      byte[] block = new byte[(int) Math.min(BLOCK, channel.size())];
      for (long end = block.length < BLOCK ? block.length : channel.size(); end > 0; ) {
        if (isLate.getAsBoolean()) {
          fault = "it had no time to search all its files: choose one kind of entry";
          return;
        }
        long from = Math.max(0, end - BLOCK);
        int length =
            Channels.newInputStream(channel.position(from))
                .readNBytes(block, 0, (int) (end - from));
        int rest = takeLines(block, length, from == 0);
        end = rest == length ? from : from + rest;
      }
    }
  }

  /// @return how many bytes at the block's start belong to a line that begins before it
  private int takeLines(byte[] block, int length, boolean isFirst) {
    int end = length;
    for (int at = length - 1; at >= 0; at--) {
      if (block[at] == '\n') {
        take(block, at + 1, end - at - 1);
        end = at;
      }
    }
    if (isFirst) {
      take(block, 0, end);
      return 0;
    }
    return end;
  }

  private void take(byte[] block, int from, int length) {
    if (length < START.length() + TIME_LENGTH) {
      return;
    }
    String time = new String(block, from + START.length(), TIME_LENGTH, UTF_8);
    if (!page.mayTake(time)) {
      return;
    }
    String line = new String(block, from, length, UTF_8);
    if (!parts.stream().allMatch(lower(line)::contains)) {
      return;
    }
    try {
      JsonNode entry = Json.MAPPER.readTree(line);
      if (entry.path("time").asString("").equals(time) && matches(entry)) {
        page.add(entry);
      }
    } catch (JacksonException e) {
      // A crash has torn the line, or it is being written.
    }
  }

  private boolean matches(JsonNode entry) {
    return query.outcome().stream().allMatch(one -> has(entry.path("outcome"), lower(one.name())))
        && (has(entry.path("user"), query.user()) || has(entry.path("claimed"), query.user()))
        && (has(entry, query.text())
            || entry.path("details").propertyNames().stream()
                .anyMatch(name -> lower(name).contains(query.text())));
  }

  private static boolean has(JsonNode value, String part) {
    return value.isContainer()
        ? value.valueStream().anyMatch(inner -> has(inner, part))
        : lower(value.asString("")).contains(part);
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
