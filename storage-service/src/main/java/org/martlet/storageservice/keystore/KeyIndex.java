package org.martlet.storageservice.keystore;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.scope.ScopeKeyId;

/// The ids of all scope keys, in one object for each first character. A listing can lose rows, and
/// a key that a rewrap misses is lost with its old master key.
///
/// - Errors: a `Failure` if too few servers answer; a [KeyProblem].
/// - Threads: any; blocks.
record KeyIndex(SmallObjects state) {
  private static final String FIRST_CHARACTERS = "0123456789abcdefghijklmnopqrstuvwxyz";
  private static final int ATTEMPTS = 16;

  private static String nameOf(char first) {
    return "index/" + first;
  }

  void add(ScopeKeyId id) throws InterruptedException {
    String name = nameOf(id.text().charAt(0));
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<byte[]> stored = state.readLasting(name);
      NavigableSet<String> ids = parse(name, stored);
      if (!ids.add(id.text())) {
        return;
      }
      byte[] next = Documents.bytes(Documents.begin().put("ids", String.join(" ", ids)));
      if (state.replace(name, stored, next, Optional.empty())) {
        return;
      }
    }
    throw KeyProblem.refused("too many scope keys were made at the same time: try again");
  }

  /// The next ids in order; fewer than `enough` only if there are no more.
  List<String> after(String after, int enough) throws InterruptedException {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < FIRST_CHARACTERS.length() && ids.size() < enough; i++) {
      char first = FIRST_CHARACTERS.charAt(i);
      if (after.isEmpty() || first >= after.charAt(0)) {
        ids.addAll(parse(nameOf(first), state.read(nameOf(first))).tailSet(after, false));
      }
    }
    return ids;
  }

  private static NavigableSet<String> parse(String name, Optional<byte[]> stored) {
    if (stored.isEmpty()) {
      return new TreeSet<>();
    }
    return Documents.parse(
        "the list of scope keys " + name,
        stored.get(),
        fields -> {
          NavigableSet<String> ids = new TreeSet<>();
          for (String id : Documents.text(fields, "ids").split(" ")) {
            ids.add(new ScopeKeyId(id).text());
          }
          return ids;
        });
  }
}
