package org.martlet.control.where;

import com.google.common.base.Stopwatch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.RecordHead;
import org.martlet.control.where.WhereReport.Copy;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.content.ManifestReader;
import org.martlet.storageservice.content.ReadabilityCheck;
import org.martlet.storageservice.content.VersionAddress;

/// Checks the parts or segments of a large object. Devices verify their checksums for half the time
/// that one response may take. For the rest, it goes by what the devices know.
final class PieceSearch {
  private static final int MOST_PIECES = 100_000;

  private final Search search;
  private final StorageCluster storage;
  private final Caller caller;
  private final Stopwatch time;
  private final LongAdder verified = new LongAdder();
  private final LongAdder skipped = new LongAdder();

  PieceSearch(Search search) {
    this.search = search;
    this.storage = search.asking().storage(search.cluster());
    this.caller = new ClusterCaller("txwhere", search.cluster().timing().instant());
    this.time = Stopwatch.createStarted(search.cluster().timing().ticker());
  }

  /// Empty unless the current version is a large object.
  Optional<WhereReport.Content> of(ObjectPath path) {
    try {
      return Failure.ifInterrupted(() -> check(path));
    } catch (Failure unavailable) {
      return Optional.of(new WhereReport.Content(null, 0, 0, Kind.UNCHECKED));
    }
  }

  private Optional<WhereReport.Content> check(ObjectPath path) throws InterruptedException {
    ManifestReader manifests = new ManifestReader(storage, caller);
    Optional<VersionAddress> version = manifests.resolve(path);
    OptionalLong size = version.isEmpty() ? OptionalLong.empty() : manifests.size(version.get());
    if (size.isEmpty()) {
      return Optional.empty();
    }
    Devices devices = Devices.withinReach(storage, search.asking().patience());
    Optional<Kind> trouble =
        new ReadabilityCheck(devices, caller, this::verify, MOST_PIECES).of(version.orElseThrow());
    return Optional.of(
        new WhereReport.Content(
            size.getAsLong(), verified.sum(), skipped.sum(), trouble.orElse(null)));
  }

  private Optional<Kind> verify(RecordHead head, RecordReplicas record, boolean isSegment) {
    if (!isSegment && head.manifest()) {
      return Optional.empty();
    }
    if (time.elapsed().compareTo(search.asking().patience().dividedBy(2)) > 0) {
      skipped.increment();
      return Optional.empty();
    }
    verified.increment();
    List<Copy> copies = search.copies(head.path(), head.row().policy());
    Optional<BodyVerdict> body =
        head.coded()
            .map(
                coded ->
                    new BodyVerdict(search.body(head.record().hash(), CodedBody.parse(coded))));
    if (copies.stream().noneMatch(Verdict::isRight)
        || body.filter(BodyVerdict::isLost).isPresent()) {
      boolean allAnswered =
          copies.stream().allMatch(copy -> copy.fault() == null)
              && body.stream()
                  .flatMap(one -> one.body().fragments().stream())
                  .allMatch(one -> one.fault() == null);
      return Optional.of(allAnswered ? Kind.LOST : Kind.UNCHECKED);
    }
    boolean isWhole =
        Verdict.ofObject(copies, List.of()).healthy()
            && body.stream().allMatch(BodyVerdict::healthy);
    return isWhole ? Optional.empty() : Optional.of(Kind.DEGRADED);
  }
}
