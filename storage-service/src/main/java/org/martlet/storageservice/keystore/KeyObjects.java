package org.martlet.storageservice.keystore;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.StoredDocument.Snapshot;
import org.martlet.storageservice.scope.ScopeKeyId;

/// The objects that contain scope keys. It has no way to delete one.
///
/// - Errors: a `Failure` if too few servers answer; a [KeyProblem].
/// - Threads: any; blocks.
///
/// @param strict needs majorities, whatever the cluster's consistency
/// @param lenient the same objects; reads any replica if no majority answers
record KeyObjects(SmallObjects strict, SmallObjects lenient, KeyIndex index) {

  /// What was found under an id.
  record Slot(ScopeKeyId id, Snapshot<KeyDocument> stored) {
    boolean isEmpty() {
      return stored.content().isEmpty();
    }

    /// @throws KeyProblem if it is missing or damaged
    KeyDocument document() {
      if (stored.isLost()) {
        throw KeyProblem.rotten(
            "scope key " + id + " is damaged: use 'martlet encryption restore'");
      }
      return stored
          .value()
          .filter(found -> found.id().equals(id))
          .orElseThrow(
              () ->
                  KeyProblem.lost(
                      "scope key " + id + " is missing: use 'martlet encryption restore'"));
    }
  }

  private static StoredDocument<KeyDocument> key(SmallObjects in, ScopeKeyId id) {
    return new StoredDocument<>(
        in,
        id.text(),
        stored -> KeyDocument.parse("scope key " + id, stored),
        key -> Documents.bytes(key.json()));
  }

  /// The state that a majority has.
  Slot read(ScopeKeyId id) throws InterruptedException {
    reopen();
    return new Slot(id, key(strict, id).lasting().snapshot());
  }

  /// If all replicas of a container are lost, its objects are there, but seem to be missing.
  private void reopen() throws InterruptedException {
    strict.create();
    index.state().create();
  }

  /// One replica is enough to read objects, since unwrapping proves it. But only a majority can say
  /// that a key is missing.
  KeyDocument readAny(ScopeKeyId id) throws InterruptedException {
    Slot any = new Slot(id, key(lenient, id).snapshot());
    return (any.isEmpty() ? read(id) : any).document();
  }

  /// Stores a key with a new id, as [#replace] does.
  void add(KeyDocument key) throws InterruptedException {
    replace(new Slot(key.id(), new Snapshot<>(key(strict, key.id()), Optional.empty())), key);
  }

  /// Durability: majorities have the object, its row in the listing, and its id in the index.
  void replace(Slot known, KeyDocument next) throws InterruptedException {
    if (!known.stored.replace(next)) {
      throw KeyProblem.refused(next + " was changed at the same time: try again");
    }
    index.add(next.id());
  }

  /// Includes every key for which [#replace] has returned.
  List<ScopeKeyId> ids(String after, int limit) throws InterruptedException {
    reopen();
    return Stream.concat(strict.list("", after, limit).stream(), index.after(after, limit).stream())
        .distinct()
        .sorted()
        .limit(limit)
        .map(ScopeKeyId::new)
        .toList();
  }

  /// Takes one request, but lacks keys whose rows are lost.
  List<ScopeKeyId> listed(String after, int limit) throws InterruptedException {
    return strict.list("", after, limit).stream().map(ScopeKeyId::new).toList();
  }

  boolean isListed(ScopeKeyId id) throws InterruptedException {
    return !strict.list(id.text(), "", 1).isEmpty();
  }
}
