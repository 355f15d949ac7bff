package org.martlet.jobs.mirror;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.RowClocks;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Mirroring;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;
import org.martlet.storageservice.wiring.StorageService;
import tools.jackson.core.JacksonException;

/// This cluster, and the destinations of its mirrors.
record ClusterSides(StorageService service, Mirroring mirroring) implements Sides {
  private static final int PAGE = 1000;
  private static final int MAX_PAGE_BYTES = 16 << 20;

  private Caller caller() {
    return new ClusterCaller("mirror-" + UUID.randomUUID(), service.own().clock().instant());
  }

  @Override
  public List<Listed> mirrors(String after, int limit) throws InterruptedException {
    return service.mirrors().list(after, limit);
  }

  @Override
  public ContainerInfo settings(ObjectPath bucket) {
    return service.containers().known(bucket);
  }

  @Override
  public List<RowClocks> rows(ObjectPath bucket, String afterName, String afterVersion)
      throws InterruptedException {
    String query =
        ListingPart.first(PAGE).after(afterName).query()
            + ListingPager.versionsAfter(afterVersion)
            + "&"
            + RowClocks.PARAMETER
            + "=true";
    BackendAnswer page = page(bucket, query);
    if (!page.isSuccess() || !RowClocks.TYPE.equals(page.headers().get("Content-Type"))) {
      page.discard();
      throw Failure.unavailable("a listing gave no clocks of rows, with status " + page.status());
    }
    try {
      return List.of(
          Json.MAPPER.readValue(
              new BlockingBody(page.body()).readAll(MAX_PAGE_BYTES), RowClocks[].class));
    } catch (IOException | JacksonException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "A listing broke off.");
    }
  }

  @Override
  public boolean isKnown(ObjectPath bucket, MirrorFinding version) throws InterruptedException {
    return service
        .layers()
        .foreign()
        .look(
            caller(),
            new ObjectPath(bucket.account(), bucket.container(), version.name()),
            version.versionId())
        .isKnown();
  }

  @Override
  public Sent send(Subject subject) throws SourceFault, InterruptedException {
    return mirroring.send(caller(), subject);
  }

  @Override
  public Compared compare(Subject subject) throws SourceFault, InterruptedException {
    return mirroring.compare(caller(), subject);
  }

  @Override
  public Surplus surplus(ObjectPath bucket, Mirror mirror, String after)
      throws SourceFault, InterruptedException {
    return mirroring.to(mirror).surplus(caller(), bucket, mirror, after);
  }

  @Override
  public void probe(ObjectPath bucket, Mirror mirror) throws SourceFault, InterruptedException {
    hold(bucket, mirror, Timestamp.ZERO, Optional.empty());
  }

  @Override
  public void hold(ObjectPath bucket, Mirror mirror, Timestamp since, Optional<Upstream> upstream)
      throws SourceFault, InterruptedException {
    mirroring.to(mirror).hold(caller(), bucket, mirror, since, upstream);
  }

  @Override
  public void advance(ObjectPath bucket, Mirror mirror, Timestamp until)
      throws InterruptedException {
    service.mirrors().advance(caller(), bucket, mirror, until);
  }

  @Override
  public void breakOff(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    service.mirrors().breakOff(caller(), bucket, mirror);
  }

  @Override
  public void release(ObjectPath bucket, Mirror mirror) throws SourceFault, InterruptedException {
    mirroring.to(mirror).release(caller(), bucket, mirror);
  }

  @Override
  public boolean hasEnded(Listed mirror) throws InterruptedException {
    BackendAnswer page = page(mirror.bucket(), ListingPart.first(1).query());
    page.discard();
    return (page.isSuccess() || page.status() == 404)
        && ContainerInfo.of(page.headers()).mirrors().find(mirror.id()).isEmpty()
        && settings(mirror.bucket()).mirrors().find(mirror.id()).isEmpty();
  }

  /// The page of one replica, which the policy `available` allows, could lack rows.
  private BackendAnswer page(ObjectPath bucket, String query) throws InterruptedException {
    return MajorityPages.strict(service.storage())
        .read(BackendRequest.of("GET", bucket, new Headers(), "-").withQuery(query), false);
  }

  @Override
  public void forget(Listed ended) throws InterruptedException {
    service.mirrors().forget(ended);
  }

  @Override
  public MirrorBacklogs.Survey backlogs() {
    return service.storage().mirrorBacklogs().survey();
  }

  @Override
  public List<Hold> receiving(int limit) throws InterruptedException {
    return service.holds().earliest(Hold.RECEIVING, limit);
  }
}
