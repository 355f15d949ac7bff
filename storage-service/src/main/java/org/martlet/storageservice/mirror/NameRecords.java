package org.martlet.storageservice.mirror;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.ForeignWrites;

/// The records of one name in this cluster, as mirrors read them. It checks no right, and follows
/// no link or manifest.
///
/// - Errors: a `Failure`; `MISSING` if a version has just been removed.
/// - Threads: any; blocks.
public interface NameRecords {
  /// What a majority has of a version, or of the current one. It needs no key.
  ObjectHead look(Optional<VersionId> version) throws InterruptedException;

  /// That state, or a later one.
  VersionState describe(VersionId version, ObjectHead seen) throws InterruptedException;

  /// Whether the listing has a version or a delete marker.
  ///
  /// @param written tells the writes of the version `null` apart
  boolean isListed(VersionId version, Timestamp written) throws InterruptedException;

  /// The next older version, if it has a body.
  Optional<VersionId> bodyBelow(VersionId version) throws InterruptedException;

  /// The stored body in plaintext.
  Body open(VersionId version) throws InterruptedException;

  /// The parts of a version from a multipart upload.
  List<ManifestEntry.Segment> parts(VersionId version) throws InterruptedException;

  Body openPart(ManifestEntry.Segment part) throws InterruptedException;

  /// Stores what a mirror has done with a state of a version.
  void note(Mirror mirror, ObjectHead seen, SentNote note) throws InterruptedException;

  /// As [#look] at a destination, where the source can replace what is lost.
  default ObjectHead lookForCopy(Optional<VersionId> version) throws InterruptedException {
    return ForeignWrites.unlessLost(() -> look(version));
  }
}
