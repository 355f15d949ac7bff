package org.martlet.storageservice.keystore;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.scope.ScopeKeyId;

/// The ids of all scope keys, in one object for each first character. A listing can lose rows, and
/// a key that a rewrap misses is lost with its old master key.
///
/// - Errors: a `Failure` if too few servers answer; a [KeyProblem].
/// - Threads: any; blocks.
record KeyIndex(SmallObjects state) {
  private static final String FIRST_CHARACTERS = "0123456789abcdefghijklmnopqrstuvwxyz";
  private static final int ATTEMPTS = 16;

  /// @param ids with spaces between them
  private record Stored(String ids) {}

  private StoredDocument<NavigableSet<String>> listOf(char first) {
    String name = "index/" + first;
    return new StoredDocument<>(
        state,
        name,
        stored ->
            Documents.parse("the list of scope keys " + name, stored, Stored.class, KeyIndex::ids),
        ids -> Documents.bytes(new Stored(String.join(" ", ids))));
  }

  void add(ScopeKeyId id) throws InterruptedException {
    listOf(id.text().charAt(0))
        .lasting()
        .update(
            ATTEMPTS,
            () -> KeyProblem.refused("too many scope keys were made at the same time: try again"),
            old -> Optional.of(old.orElseGet(TreeSet::new)).filter(ids -> ids.add(id.text())));
  }

  /// The next ids in order; fewer than `enough` only if there are no more.
  List<String> after(String after, int enough) throws InterruptedException {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < FIRST_CHARACTERS.length() && ids.size() < enough; i++) {
      char first = FIRST_CHARACTERS.charAt(i);
      if (after.isEmpty() || first >= after.charAt(0)) {
        listOf(first).read().ifPresent(all -> ids.addAll(all.tailSet(after, false)));
      }
    }
    return ids;
  }

  private static NavigableSet<String> ids(Stored stored) {
    NavigableSet<String> ids = new TreeSet<>();
    for (String id : stored.ids.split(" ")) {
      ids.add(new ScopeKeyId(id).text());
    }
    return ids;
  }
}
