package org.martlet.jobs.mirror;

import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;

/// What a walk needs of this cluster and of the destinations.
///
/// - Errors: a `Failure` concerns one call, a [SourceFault] the whole destination.
/// - Threads: any; blocks.
interface Sides {
  List<Listed> mirrors(String after, int limit) throws InterruptedException;

  ContainerInfo settings(ObjectPath bucket);

  /// Also deleted ones. A page is empty only after the last one.
  List<RowClocks> rows(ObjectPath bucket, String afterName, String afterVersion)
      throws InterruptedException;

  /// Whether the version has a record here, if only a tombstone.
  boolean isKnown(ObjectPath bucket, MirrorFinding version) throws InterruptedException;

  Sent send(Subject subject) throws SourceFault, InterruptedException;

  Compared compare(Subject subject) throws SourceFault, InterruptedException;

  Surplus surplus(ObjectPath bucket, Mirror mirror, String after)
      throws SourceFault, InterruptedException;

  /// Returns if the destination takes copies of the mirror. It writes nothing.
  void probe(ObjectPath bucket, Mirror mirror) throws SourceFault, InterruptedException;

  /// Moves the hold at the destination.
  void hold(ObjectPath bucket, Mirror mirror, Timestamp since, Optional<Upstream> upstream)
      throws SourceFault, InterruptedException;

  /// Moves the hold here, and [Mirror#completeUntil].
  void advance(ObjectPath bucket, Mirror mirror, Timestamp until) throws InterruptedException;

  void breakOff(ObjectPath bucket, Mirror mirror) throws InterruptedException;

  /// Ends the hold at the destination.
  void release(ObjectPath bucket, Mirror mirror) throws SourceFault, InterruptedException;

  /// Whether a majority of its bucket's primaries answers, and does not have it.
  boolean hasEnded(Listed mirror) throws InterruptedException;

  void forget(Listed ended) throws InterruptedException;

  MirrorBacklogs.Survey backlogs();

  /// The earliest holds of the mirrors that send to this cluster.
  List<Hold> receiving(int limit) throws InterruptedException;
}
