package org.martlet.background.segments;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.parts.CopyStamps;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.TimestampSource;

/// The ledgers of the uploads whose parts a scan has found. Where there is one, it has the last
/// word: parts go only after it has been closed, unless it was abandoned.
///
/// - Source: `docs/internals/part-removal.md`, "The scan".
/// - Threads: any; blocks.
final class ScannedLedgers {
  /// Three times as many as proxies try by default.
  private static final int HANDOFFS_PER_REPLICA = 3;

  private final Backends backends;
  private final Majorities cluster;
  private final Ledgers ledgers;
  private final InstantSource clock;

  /// A manifest that was announced before this moment is stored before the scan begins, or never.
  private final Timestamp settledBefore;

  ScannedLedgers(Backends backends, Majorities cluster, InstantSource clock) {
    this.backends = backends;
    this.cluster = cluster;
    this.ledgers = backends.ledgers(clock);
    this.clock = clock;
    this.settledBefore = Timestamp.of(clock.instant().minus(PartRelease.LONGEST_WRITE));
  }

  /// @param parts the container
  record Upload(ObjectPath parts, String id) {
    /// Empty if the segment belongs to no upload.
    static Optional<Upload> of(SegmentScan.Segment segment) {
      String id = UploadNames.uploadOfPart(segment.name());
      return id.isEmpty() || UploadNames.policyOfParts(segment.container()).isEmpty()
          ? Optional.empty()
          : Optional.of(new Upload(segment.container(), id));
    }

    static List<Upload> all(List<SegmentScan.Segment> segments) {
      return segments.stream().map(Upload::of).flatMap(Optional::stream).distinct().toList();
    }
  }

  private record Seen(LedgerMark mark, Ledger ledger) {}

  /// Whether a record that uses the upload exists or is on its way, whatever listings show.
  boolean isInUse(Upload upload) throws ReplicaFault {
    Optional<Seen> seen = look(upload);
    return (seen.isPresent() && (isInUse(seen.get()) || mayHideWriter(seen.get())))
        || stamp(upload.id).isAfter(settledBefore);
  }

  /// @param subject see [CopyStamps#renew]
  Timestamp stamp(String subject) throws ReplicaFault {
    CopyStamps stamps =
        new CopyStamps(backends.paid(Majorities.REQUESTS), new TimestampSource(clock));
    return Majorities.about(LedgerMark.stampOf(subject), () -> stamps.read(subject));
  }

  /// A ledger loses its holders when it is abandoned. Its clock is later than all their entries.
  private boolean mayHideWriter(Seen seen) throws ReplicaFault {
    var name = new Ledger.Name(LedgerMark.ledgerOf(seen.mark.upload()), seen.mark.policy());
    return seen.ledger == Ledger.Final.ABANDONED
        && cluster.agreed(name, VersionId.NULL).head().data().isAfter(settledBefore);
  }

  /// Closes the ledger, unless anything uses the upload or has entered meanwhile.
  ///
  /// @param isReferenced whether the scan has met a reference to the part of a name
  /// @return whether the other parts may go
  boolean release(Upload upload, Predicate<String> isReferenced) throws ReplicaFault {
    Seen seen = look(upload).orElse(null);
    if (seen == null) {
      return true;
    }
    if (mayHideWriter(seen)) {
      return false;
    }
    if (isInUse(seen) || hasPart(seen.mark, isReferenced)) {
      return seen.ledger == Ledger.Final.ABANDONED;
    }
    backends.paid(2 * Majorities.REQUESTS);
    UnaryOperator<Ledger> close = now -> now.equals(seen.ledger) ? Ledger.Final.CLOSED : now;
    return Majorities.about(upload.parts, () -> ledgers.change(seen.mark, close))
        == Ledger.Final.CLOSED;
  }

  /// No part tells in which policy the ledger is.
  private Optional<Seen> look(Upload upload) throws ReplicaFault {
    for (int policy : backends.policies()) {
      LedgerMark mark = new LedgerMark(upload.id, policy, upload.parts);
      backends.paid(Majorities.REQUESTS);
      Ledger ledger = Majorities.about(upload.parts, () -> ledgers.look(mark));
      if (ledger != Ledger.Final.UNKNOWN) {
        return Optional.of(new Seen(mark, ledger));
      }
    }
    return Optional.empty();
  }

  /// Reads the records in the order of their entries: each goes only after its successor is stored.
  private boolean isInUse(Seen seen) throws ReplicaFault {
    if (!(seen.ledger instanceof Ledger.Open open)) {
      return false;
    }
    if (open.upload().isPresent()
        && cluster.agreed(open.upload().get(), VersionId.NULL).head().isLive()
        && SegmentContainer.of(backends, UploadNames.bucketOf(seen.mark.parts())).isPresent()) {
      return true;
    }
    for (Ledger.Holder holder : open.holders()) {
      ObjectHead head = cluster.agreed(holder.name(), holder.written().version()).head();
      if (isManifest(head, seen.mark)) {
        return true;
      }
      if (holder.written().at().isAfter(head.data())
          && (PartRelease.isRecent(holder, clock) || maySpread(holder, seen.mark))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isManifest(ObjectHead head, LedgerMark mark) {
    return head.isLive() && mark.upload().equals(head.attributes().get(Attributes.UPLOAD_ID));
  }

  /// Whether a single device may have taken a manifest before its deadline. Handoffs pass their
  /// copies on to primaries, so they are asked first.
  private boolean maySpread(Ledger.Holder holder, LedgerMark mark) throws ReplicaFault {
    Place place =
        backends.place(holder.name().path(), holder.name().policy()).of(holder.written().version());
    Placement placement = place.placement();
    for (RingDevice device :
        Iterables.concat(
            Iterables.limit(
                placement.ring().handoffs(placement.partition()),
                HANDOFFS_PER_REPLICA * placement.replicas()),
            Lists.transform(placement.members(), BackendNode::device))) {
      try {
        if (isManifest(backends.head(device, place), mark)) {
          return true;
        }
      } catch (ReplicaFault silent) {
        if (silent.kind() == ReplicaFault.Kind.STOPPED) {
          throw silent;
        }
        if (holder.entered().isAfter(backends.cluster().reclaimedBefore())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean hasPart(LedgerMark mark, Predicate<String> wanted) throws ReplicaFault {
    for (List<PartStore.Part> page = ClusterParts.list(cluster, mark, "");
        !page.isEmpty();
        page = ClusterParts.list(cluster, mark, page.getLast().name())) {
      if (page.stream().map(PartStore.Part::name).anyMatch(wanted)) {
        return true;
      }
    }
    return false;
  }
}
