package org.martlet.storageservice.mirror.s3;

import java.util.List;
import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;

/// One name in this cluster.
///
/// - Errors: a `Failure`; an `ObjectRefusal` for a version that cannot be read.
interface NameHere {
  /// What a majority has of a version, or of the current one.
  ObjectHead look(Optional<VersionId> version) throws InterruptedException;

  /// The versions with a body among the newest ones, newest first.
  List<VersionId> newestBodies() throws InterruptedException;

  Outgoing describe(ObjectHead version, MirrorRule rule) throws InterruptedException;

  void note(Mirror mirror, ObjectHead seen, SentNote note) throws InterruptedException;
}
