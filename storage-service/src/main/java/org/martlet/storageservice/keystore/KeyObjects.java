package org.martlet.storageservice.keystore;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.storageservice.SmallObjects;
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
  record Slot(ScopeKeyId id, Optional<byte[]> content) {
    /// @throws KeyProblem if it is missing or damaged
    KeyDocument document() {
      String what = "scope key " + id;
      return content
          .map(bytes -> KeyDocument.parse(what, bytes))
          .filter(found -> found.id().equals(id))
          .orElseThrow(
              () -> KeyProblem.lost(what + " is missing: use 'martlet encryption restore'"));
    }
  }

  /// The state that a majority has.
  Slot read(ScopeKeyId id) throws InterruptedException {
    reopen();
    return new Slot(id, strict.readLasting(id.text()));
  }

  /// If all replicas of a container are lost, its objects are there, but seem to be missing.
  private void reopen() throws InterruptedException {
    strict.create();
    index.state().create();
  }

  /// One replica is enough to read objects, since unwrapping proves it. But only a majority can say
  /// that a key is missing.
  KeyDocument readAny(ScopeKeyId id) throws InterruptedException {
    Optional<byte[]> any = lenient.read(id.text());
    return (any.isPresent() ? new Slot(id, any) : read(id)).document();
  }

  /// Durability: majorities have the object, its row in the listing, and its id in the index.
  void replace(Slot known, KeyDocument next) throws InterruptedException {
    if (!strict.replace(
        next.id().text(), known.content, Documents.bytes(next.json()), Optional.empty())) {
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
