package org.martlet.storageservice.mirror.martlet;

import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Choice;

/// What a cluster knows about one name beside its records.
///
/// - Errors: a `Failure`.
/// - Threads: one; blocks.
interface NamePast {
  /// The record to which an id leads here, even if that is a tombstone or missing.
  Optional<VersionId> named(String id) throws InterruptedException;

  /// Each time that a version was made current, oldest first.
  List<Choice> choices() throws InterruptedException;
}
