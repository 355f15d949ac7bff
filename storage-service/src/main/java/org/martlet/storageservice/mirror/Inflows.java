package org.martlet.storageservice.mirror;

import com.google.common.collect.Comparators;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.hold.Holds;

/// What a bucket keeps about the mirrors that send to it. The caller of this class checks the
/// rights.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public record Inflows(Containers containers, Holds holds) {
  /// The most sources of one bucket.
  private static final int MAX = 16;

  /// These bound the holds that a source can cause.
  private static final Duration LEAST_STEP = Duration.ofHours(1);

  private static final Duration LONGEST_WALK = Duration.ofDays(365);
  private static final Duration LONGEST_UPSTREAM = Duration.ofDays(100);

  public List<Inflow> of(ObjectPath bucket) {
    return containers.known(bucket).mirrors().inflows();
  }

  /// The [Inflow#bucketId] of a bucket here. It follows from its creation, so rivals store the same
  /// one.
  public String idOf(Caller caller, ObjectPath bucket) throws InterruptedException {
    String known = containers.info(bucket).header(ListingAttributes.BUCKET_ID);
    if (known != null) {
      return known;
    }
    String creation = bucket + " " + containers.creation(caller, bucket);
    String id =
        Hashing.sha256().hashString(creation, StandardCharsets.UTF_8).toString().substring(0, 16);
    containers.update(caller, bucket, Headers.of(ListingAttributes.BUCKET_ID, id));
    return id;
  }

  /// Lets a mirror send to the bucket.
  public void open(Caller caller, ObjectPath bucket, Inflow inflow) throws InterruptedException {
    List<Inflow> known = of(bucket);
    if (known.contains(inflow)) {
      return;
    }
    if (known.stream().filter(other -> !other.bucketId().equals(inflow.bucketId())).count()
        >= MAX) {
      throw new Failure(
          Failure.Kind.INVALID, "The destination receives from " + MAX + " buckets already.");
    }
    holds.add(Hold.of(bucket, inflow, Timestamp.of(caller.at())));
    containers.update(caller, bucket, cleared(inflow).set(inflow.name(), inflow.text()));
  }

  /// Keeps the bucket's tombstones from a clock on, which the source has chosen. It only moves
  /// forward, and not past the present.
  ///
  /// @param upstream what the source itself waits for. The bucket's own mirrors wait for it, too
  public void hold(
      Caller caller, ObjectPath bucket, Inflow inflow, Timestamp since, Optional<Upstream> upstream)
      throws InterruptedException {
    Timestamp until = Comparators.min(since, Timestamp.of(caller.at()));
    Timestamp known = inflow.completeUntil(containers.known(bucket)::header);
    if (until.toInstant().isAfter(known.toInstant().plus(LEAST_STEP))
        && until.toInstant().isAfter(caller.at().minus(LONGEST_WALK))) {
      holds.add(Hold.of(bucket, inflow, until));
      Timestamp earliest = Timestamp.of(until.toInstant().minus(LONGEST_UPSTREAM));
      String chain =
          upstream
              .map(
                  told ->
                      new Upstream(Timestamp.max(told.completeUntil(), earliest), told.buckets())
                          .text())
              .orElse("");
      containers.update(
          caller,
          bucket,
          Headers.of(inflow.progressName(), until.internal(), inflow.upstreamName(), chain));
    }
  }

  /// Refuses further copies of a mirror.
  public void end(Caller caller, ObjectPath bucket, Inflow inflow) throws InterruptedException {
    containers.update(caller, bucket, cleared(inflow));
  }

  private static Headers cleared(Inflow inflow) {
    return Headers.of(inflow.name(), "", inflow.progressName(), "", inflow.upstreamName(), "");
  }

  /// Decides whether sources may remove versions here, and weaken locks. No source can ask for
  /// this.
  public void acceptRemovals(Caller caller, ObjectPath bucket, boolean accepts)
      throws InterruptedException {
    containers.update(
        caller, bucket, Headers.of(ListingAttributes.ACCEPTS_REMOVALS, accepts ? "True" : ""));
  }

  public static boolean acceptsRemovals(ContainerInfo bucket) {
    return bucket.header(ListingAttributes.ACCEPTS_REMOVALS) != null;
  }
}
