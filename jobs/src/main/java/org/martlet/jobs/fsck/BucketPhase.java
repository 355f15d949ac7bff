package org.martlet.jobs.fsck;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.StatPage;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ContainerStat;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.StatUpdate;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// Checks that accounts list their buckets. The next phase finds buckets only in this way.
record BucketPhase(Turn turn) {
  /// An account hears of a new bucket later.
  private static final Duration LAG = Duration.ofHours(1);

  void after(Position from) throws InterruptedException, ReplicaFault {
    if (turn.order().scope().isPresent()) {
      return;
    }
    for (RingDevice device : Devices.of(turn.cluster().rings().container())) {
      int order = BackendNode.key(device).compareTo(from.place());
      if (order >= 0) {
        device(device, order == 0 ? ObjectHash.parse(from.name()) : ObjectHash.MIN);
      }
    }
  }

  private void device(RingDevice device, ObjectHash first)
      throws InterruptedException, ReplicaFault {
    for (Optional<ObjectHash> from = Optional.of(first); from.isPresent(); ) {
      ObjectHash start = from.get();
      turn.marks()
          .passed(
              new Position(
                  Position.Phase.BUCKETS, 0, BackendNode.key(device), "", start.toString(), ""),
              0);
      StatPage page =
          turn.devices()
              .ask(List.of(device), (any, calls) -> StatPage.of(calls, start))
              .get(device);
      if (page == null) {
        return;
      }
      List<StatUpdate> due = page.updates().stream().filter(one -> isDue(device, one)).toList();
      turn.budget().pay(1 + due.size(), 0);
      Turn.each(due, this::check)
          .forEach(
              (one, kind) -> turn.tally().add(FsckFinding.of(kind, path(one), VersionId.NULL)));
      from = page.next();
    }
  }

  private static ObjectPath path(StatUpdate one) {
    return ObjectPath.container(one.account().account(), one.stats().getFirst().name());
  }

  /// Each bucket counts on its first primary that answers.
  private boolean isDue(RingDevice device, StatUpdate one) {
    ContainerStat stat = one.stats().getFirst();
    return UploadNames.isOfTenant(one.account().account())
        && stat.put().isAfter(stat.deleted())
        && stat.incarnation().at().toInstant().isBefore(turn.caller().at().minus(LAG))
        && turn.cluster().place(path(one)).primaries().stream()
            .filter(turn.devices()::answers)
            .limit(1)
            .anyMatch(device::equals);
  }

  private Optional<Kind> check(StatUpdate one) throws InterruptedException, ReplicaFault {
    // The bucket may have been deleted, and even made again, since the page was read.
    if (!isUnlisted(one)
        || !turn.service().containers().confirmed(path(one)).exists()
        || !isUnlisted(one)) {
      return Optional.empty();
    }
    if (!turn.order().repair()) {
      return Optional.of(Kind.UNLISTED);
    }
    new Verdicts(turn.devices())
        .change(one.account(), "-stats", UpdateBatch.encodeStats(List.of(one)));
    return Optional.of(Kind.REPAIRED);
  }

  /// The buckets of a deleted account wait for their removal.
  private boolean isUnlisted(StatUpdate one) throws InterruptedException {
    String name = one.stats().getFirst().name();
    BackendAnswer page =
        new MajorityPages(turn.cluster())
            .read(
                BackendRequest.of("GET", one.account(), new Headers(), Turn.TRANSACTION)
                    .withQuery(ListingPart.first(1).withPrefix(name).query()),
                true);
    if (page.isSuccess()) {
      return new Listing(page.headers(), page.body())
          .parsed().stream().noneMatch(row -> row.name().equals(name));
    }
    page.discard();
    if (page.status() != 404 && page.status() != 410) {
      throw Failure.ofStatus(page.status(), "reading an account");
    }
    return false;
  }
}
