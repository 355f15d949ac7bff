package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.background.ServiceStatus;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.background.lifecycle.HttpAgedSource;
import org.martlet.background.lifecycle.LifecycleConfig;
import org.martlet.background.lifecycle.LifecycleExpirer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.RemovalIntent;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.wiring.StorageService;

/// What clients do while the lifecycle service stalls.
@Tag("repair")
@Tag("short")
class RuleRacesIT extends ServiceCase {
  @Override
  @BeforeEach
  void newBucket() throws Exception {
    if (bucket != null) {
      setOnAll(ListingAttributes.LIFECYCLE, "");
    }
    super.newBucket();
  }

  private void setOnAll(String name, String value) throws Exception {
    Headers fields = Headers.of("X-Timestamp", now().internal(), name, value);
    for (RingDevice device : bucket.primaries()) {
      devices.ask(device, bucket, "PUT", fields);
    }
  }

  private void rule(String rule, int bodies) throws Exception {
    setOnAll(ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&" + rule);
    awaitBodies(bucket, bodies);
  }

  private ServiceStatus apply() {
    return pass(
        new LifecycleExpirer(
            new LifecycleConfig(Duration.ofHours(1), 1),
            backends(),
            (kind, path) -> Optional.of("expired"),
            (path, head, to) -> {
              throw new AssertionError("the rule moves nothing");
            },
            local(bucket, ALL, HttpAgedSource::new),
            runtime.clock()));
  }

  private VersionId version(int age, boolean isLockable, Map<Register, String> registers)
      throws Exception {
    send("POST", bucket.path(), "", "X-Versions-Enabled", "true");
    Timestamp at = new Timestamp(daysAgo(age).ticks(), LockableVersion.offset(age, isLockable));
    change(ALL, put(Versioning.ON, registers), at);
    return new VersionId(at);
  }

  @ParameterizedTest
  @CsvSource({
    "X-Object-Manifest,false",
    "X-Object-Manifest,true",
    Attributes.SYMLINK_TARGET + ",false"
  })
  void aSizeFilterMatchesNoObjectWhoseContentIsElsewhere(String attribute, boolean isNoncurrent)
      throws Exception {
    send("POST", bucket.path(), "", "X-Versions-Enabled", "true");
    Timestamp at = daysAgo(5);
    change(ALL, put(Versioning.ON, Map.of(), attribute, "other/large"), at);
    if (isNoncurrent) {
      version(4, false, Map.of());
    }
    String action = isNoncurrent ? "old=1" : "days=1";
    Place judged = isNoncurrent ? object.of(new VersionId(at)) : object;

    rule("less=100&" + action, isNoncurrent ? 2 : 1);
    apply();
    assertThat(live(judged)).isEqualTo(ALL);

    rule(action, isNoncurrent ? 2 : 1);
    apply();
    assertThat(live(judged)).hasSizeLessThan(2);
  }

  private int toVersion(String method, VersionId version) {
    return request(method, "/v1" + object.path() + "?version-id=" + version, "").statusCode();
  }

  @ParameterizedTest
  @CsvSource({"PUT,false", "DELETE,false", "PUT,true", "DELETE,true"})
  void aVersionThatIsAcknowledgedAsCurrentStays(String method, boolean isLockable)
      throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (int stall = 0; statuses.size() == stall; stall++) {
      newBucket();
      VersionId old = version(5, isLockable, Map.of());
      VersionId newer = version(4, false, Map.of());
      rule("old=1", 2);
      AtomicInteger left = new AtomicInteger(stall);
      AtomicBoolean isShown = new AtomicBoolean();
      Future<?> client =
          before(
              request -> request.rawPath().endsWith("/o") && left.getAndDecrement() == 0,
              () -> {
                statuses.add(toVersion(method, method.equals("PUT") ? old : newer));
                isShown.set(
                    statuses.getLast() < 300
                        && (method.equals("PUT") || toVersion("HEAD", old) == 200));
              });
      apply();
      if (isShown.get() || !client.isDone()) {
        assertThat(live(object.of(old)))
            .as("after %s", statuses)
            .isEqualTo(isShown.get() ? ALL : List.of());
      }
    }
    assertThat(statuses.subList(0, 7)).allMatch(status -> status < 300);
  }

  @Test
  void aVersionStaysThatIsAmongTheNewestAgain() throws Exception {
    VersionId old = version(6, false, Map.of());
    VersionId middle = version(5, false, Map.of());
    version(4, false, Map.of());
    rule("old=1&newer=1", 3);
    Future<?> client =
        before(
            ServiceCase::deletes,
            () -> change(ALL, new DeviceCommand.DeleteVersion(middle), now()));
    apply();
    client.resultNow();
    assertThat(live(object.of(old))).isEqualTo(ALL);

    version(3, false, Map.of());
    awaitBodies(bucket, 3);
    apply();
    assertThat(live(object.of(old))).isEmpty();
  }

  private record Named(ObjectPath path, int policy) implements Target {
    @Override
    public Timestamp unique(Timestamp at) {
      return at;
    }

    @Override
    public BackendRequest request(DeviceChange change) {
      return BackendRequest.of(change, path, policy, "tx");
    }
  }

  private int tag(Timestamp body) throws Exception {
    return write(
        new DeviceCommand.SetRegisters(
            Optional.empty(), body, Map.of(Register.TAGS, "a=keep"), false));
  }

  /// As a proxy that reaches what the services reach.
  private int write(DeviceCommand command) throws Exception {
    return new PlainWriter(backends().cluster(), new TimestampSource(runtime.clock()), 1)
        .above(now(), new Named(object.path(), 0), command)
        .send(Body::empty)
        .status();
  }

  /// The service is cut off when it sends its deletion to the first primary.
  @CanIgnoreReturnValue
  private Request applyUntilTheFirstDeletion(boolean itArrives) {
    AtomicReference<Request> first = new AtomicReference<>();
    arrives =
        request ->
            deletes(request)
                ? first.compareAndSet(null, request) && itArrives
                : first.get() == null;
    apply();
    return first.get();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tagsAreNotAcknowledgedWhileASilentPrimaryMayHaveTheTombstone(boolean hasIt)
      throws Exception {
    Timestamp body = daysAgo(5);
    change(ALL, put(Versioning.NEVER, Map.of(Register.TAGS, "a=drop")), body);
    rule("tag.a=drop&days=1", 1);
    applyUntilTheFirstDeletion(hasIt);
    assertThat(live(object)).isEqualTo(hasIt ? List.of(1, 2) : ALL);

    arrives = request -> deviceOf(request) != 0;
    assertThat(List.of(tag(body), tag(body))).containsOnly(503);
    arrives = request -> true;
    assertThat(tag(body)).isEqualTo(hasIt ? 503 : 202);
    arrives = request -> deviceOf(request) != 0;
    assertThat(tag(body)).isEqualTo(hasIt ? 503 : 202);
  }

  @ParameterizedTest
  @CsvSource({"HEAD,true", "DELETE,true", "DELETE,false"})
  void aChangeOfTheSettingsStopsARemovalThatIsOnItsWay(String method, boolean matters)
      throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of()), daysAgo(5));
    rule("days=1", 1);
    Future<?> client =
        before(
            request -> request.method().equals(method) && request.rawPath().endsWith("/o"),
            () ->
                send(
                    "POST",
                    bucket.path(),
                    "",
                    matters ? "X-Versions-Enabled" : "X-Container-Meta-Any",
                    "true"));
    apply();
    client.resultNow();
    assertThat(live(object.of(VersionId.NULL))).isEqualTo(matters ? ALL : List.of());
  }

  @Test
  void aRuleThatIsTakenBackRemovesNoLockableVersion() throws Exception {
    VersionId old = version(5, true, Map.of());
    version(4, true, Map.of());
    rule("old=1", 2);
    Future<?> client =
        before(
            request -> request.headers().contains(BackendHeaders.REMOVAL),
            () -> {
              setOnAll(ListingAttributes.LIFECYCLE, "");
              send("POST", bucket.path(), "", "X-Container-Meta-Waits-For-Leases", "true");
            });
    apply();
    client.resultNow();
    assertThat(live(object.of(old))).isEqualTo(ALL);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRuleWithASizeJudgesTheBodyThatItRemoves(boolean isReplaced) throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of()), now());
    rule("more=3&from=1", 1);
    before(
        request -> isReplaced && request.rawPath().endsWith("/o"),
        () -> send("PUT", object.path(), "a"));
    assertThat(apply().lastError()).isEmpty();
    assertThat(live(object)).isEqualTo(isReplaced ? ALL : List.of());
  }

  @Test
  void locksAreJudgedByTheLateClockOfTheRuleAndOnlyTombstonesHaveEvents() throws Exception {
    VersionId free = version(7, true, Map.of());
    VersionId retained =
        version(6, true, Map.of(Register.RETENTION, "%012d COMPLIANCE".formatted(inMinutes(-1))));
    VersionId held = version(5, true, Map.of(Register.LEGAL_HOLD, "ON"));
    version(4, true, Map.of());
    rule("old=1", 4);
    Set<String> withEvent = ConcurrentHashMap.newKeySet();
    arrives =
        request -> {
          if (request.headers().contains(BackendHeaders.EVENT)) {
            withEvent.add(request.method());
          }
          return deviceOf(request) != 0;
        };
    ServiceStatus status = apply();
    assertThat(List.of(status.done(), status.left())).containsExactly(1L, 0L);
    assertThat(live(object.of(free))).isSubsetOf(0);
    assertThat(live(object.of(retained))).isEqualTo(ALL);
    assertThat(live(object.of(held))).isEqualTo(ALL);
    assertThat(withEvent).containsExactly("DELETE");
  }

  @Test
  void aChoiceThatOnePrimaryHasMissedGetsNoMarker() throws Exception {
    VersionId only = version(5, false, Map.of());
    change(List.of(1, 2), new DeviceCommand.MakeCurrent(only), now());
    rule("days=1", 1);
    arrives = request -> deviceOf(request) != 2;
    ServiceStatus status = apply();
    assertThat(List.of(status.done(), status.left())).containsOnly(0L);
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void theVersionNullStaysOnceItIsAcknowledgedAsCurrent(boolean isChosen, boolean hasMarker)
      throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of()), daysAgo(6));
    VersionId due = version(5, false, Map.of());
    send("POST", bucket.path(), "", "X-Versions-Enabled", "false");
    rule("days=1", 2);
    Request marker = applyUntilTheFirstDeletion(hasMarker);
    DeviceCommand uncover =
        isChosen
            ? new DeviceCommand.MakeCurrent(VersionId.NULL)
            : new DeviceCommand.DeleteVersion(due);

    arrives = request -> deviceOf(request) != 0;
    assertThat(write(uncover)).isEqualTo(503);
    // The first primary misses the change itself, and hears only the withdrawal.
    arrives =
        request -> deviceOf(request) != 0 || request.headers().contains(BackendHeaders.INTENT);
    assertThat(write(uncover) == 503).isEqualTo(hasMarker);

    marker.headers().remove(BackendHeaders.DEADLINES);
    assertThat(
            devices.ask(object.primaries().getFirst(), object, "DELETE", marker.headers()).status())
        .isEqualTo(412);
  }

  @Test
  void theMarkerOfASuspendedBucketReplacesTheVersionNull() throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of()), daysAgo(6));
    VersionId due = version(5, false, Map.of());
    send("POST", bucket.path(), "", "X-Versions-Enabled", "false");
    rule("days=1", 2);

    assertThat(apply().done()).isOne();

    assertThat(live(object.of(VersionId.NULL))).isEmpty();
    assertThat(live(object.of(due))).isEqualTo(ALL);
  }

  /// If the service is interrupted, `d1` has heard nothing of it, and only `d0` has the marker.
  @ParameterizedTest
  @CsvSource({
    "tag,ON,false",
    "tag,ON,true",
    "tag,NEVER,false",
    "expiry,ON,false",
    "expiry,ON,true",
    "expiry,NEVER,false"
  })
  void aChangeThatAMarkerOvertakesFails(String reason, Versioning written, boolean isInterrupted)
      throws Exception {
    change(
        ALL,
        put(written, Map.of(Register.TAGS, "a=drop"), Attributes.HIDE_AT, "" + inMinutes(30)),
        daysAgo(5));
    send("POST", bucket.path(), "", "X-Versions-Enabled", "true");
    rule("tag.a=drop&days=1", 1);
    VersionId due = head(0, object).version();
    Future<?> service =
        before(
            request -> request.method().equals("POST"),
            () -> {
              AtomicBoolean isCut = new AtomicBoolean();
              arrives =
                  request ->
                      !isInterrupted
                          || (deviceOf(request) != 1
                              && !isCut.getAndSet(isCut.get() || deletes(request)));
              ServiceStatus status = reason.equals("tag") ? apply() : expire(List.of(0));
              assertThat(head(0, object).isMarker()).as("%s", status).isTrue();
              arrives = request -> !isInterrupted || deviceOf(request) != 2;
            });
    Caller client = new ClusterCaller("tx", Instant.now());

    try (StorageService storage = ProxyService.storageOfNode(Optional.empty(), cluster, runtime)) {
      ObjectLayers proxy = proxy(storage.access());
      Throwable failure =
          catchThrowable(
              reason.equals("tag")
                  ? () -> proxy.tags().remove(client, object.path(), Optional.empty())
                  : () -> proxy.objects().updateMetadata(client, object.path(), new Headers()));

      service.get(0, TimeUnit.SECONDS);
      assertThat(failure)
          .isInstanceOfSatisfying(
              Failure.class, it -> assertThat(it.kind()).isEqualTo(Failure.Kind.UNAVAILABLE));
      if (!isInterrupted) {
        // Whoever names the hidden version can change it.
        proxy.tags().remove(client, object.path(), Optional.of(due.toString()));
        // When it is back, its cleared intent does not call for all primaries.
        assertThat(toVersion("DELETE", head(0, object).version())).isEqualTo(204);
        arrives = request -> deviceOf(request) != 0;
        proxy.objects().updateMetadata(client, object.path(), new Headers());
      }
    }
  }

  /// It reaches what the services reach.
  private ObjectLayers proxy(ObjectAccess access) {
    StorageCluster storage = backends().cluster();
    return ObjectLayers.over(
        storage,
        storage::read,
        access,
        runtime.timestamps(),
        ObjectConfig.defaults(),
        ByteSize.ofMiB(1),
        100,
        SharedMemory.ofHeap(1 << 30),
        ScopeKeys.NONE,
        Coding.none(storage, access));
  }

  /// An inherent limit, which `docs/durability.md` lists.
  @Test
  void aDeletionThatOneDeviceHasTakenOutlastsItsRule() throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of()), daysAgo(5));
    rule("days=1", 1);
    applyUntilTheFirstDeletion(true);
    setOnAll(ListingAttributes.LIFECYCLE, "");

    arrives = request -> deviceOf(request) != 0;
    assertThat(new Majorities(backends()).head(object).orElseThrow().isLive()).isTrue();
    arrives = request -> deviceOf(request) != 2;
    assertThat(new Majorities(backends()).head(object).orElseThrow().isLive()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void aHiddenVersionComesBackWithoutAnOpenIntent(String keepsVersions) throws Exception {
    VersionId hidden = version(5, false, Map.of());
    send("POST", bucket.path(), "", "X-Versions-Enabled", keepsVersions);
    rule("days=1", 1);
    assertThat(apply().done()).isOne();
    assertThat(toVersion("DELETE", head(0, object).version())).isEqualTo(204);
    assertThat(get(object.path())).isEqualTo(BODY);
    assertThat(RemovalIntent.in(head(0, object.of(hidden)).attributes()).orElseThrow().isCleared())
        .isTrue();
  }
}
