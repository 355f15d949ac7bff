package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.background.AccountReaper;
import org.martlet.background.AccountReaperConfig;
import org.martlet.background.DeletedAccounts;
import org.martlet.background.ServiceStatus;
import org.martlet.background.backend.Place;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Waiting;

@Tag("repair")
@Tag("short")
class AccountReaperIT extends ServiceCase {
  private final List<Place> stored = new ArrayList<>();

  /// An object from a clock that is ahead, versions, an object in another policy, and an upload.
  private void fillAndDelete() throws Exception {
    String account = bucket.path().account();
    stored.clear();
    change(ALL, put(Versioning.NEVER, Map.of()), Timestamp.of(Instant.now().plusSeconds(200)));
    stored.add(object.of(VersionId.NULL));
    for (boolean isLockable : List.of(false, true)) {
      Timestamp at = new Timestamp(daysAgo(1).ticks(), LockableVersion.offset(1, isLockable));
      change(ALL, put(Versioning.ON, Map.of()), at);
      stored.add(object.of(new VersionId(at)));
    }
    send("PUT", "/" + account + "/d%20%C3%BC", "", "X-Storage-Policy", "silver");
    send("PUT", "/" + account + "/d%20%C3%BC/o", BODY);
    stored.add(devices.place(ObjectPath.object(account, "d ü", "o"), 1));
    Place uploads = devices.place(UploadNames.uploads(bucket.path()));
    for (RingDevice device : uploads.primaries()) {
      devices.ask(device, uploads, "PUT", Headers.of("X-Timestamp", now().internal()));
    }
    object =
        devices.place(
            ObjectPath.object(uploads.path().account(), uploads.path().container(), "key"), 0);
    change(ALL, put(Versioning.NEVER, Map.of()), now());
    stored.add(object);
    awaitBodies(uploads, 1);
    awaitBodies(bucket, 3);
    Place owner = devices.place(ObjectPath.account(account));
    Headers deletion = Headers.of("X-Timestamp", now().internal());
    for (RingDevice device : owner.primaries()) {
      Waiting.await(
          "both rows",
          () ->
              "2"
                  .equals(
                      devices
                          .ask(device, owner, "HEAD", new Headers())
                          .headers()
                          .get("X-Account-Container-Count")));
      assertThat(devices.ask(device, owner, "DELETE", deletion).status()).isEqualTo(204);
    }
  }

  private AccountReaper reaper(int device, Duration delay) {
    Function<DeviceCalls, DeletedAccounts> source =
        calls ->
            (from, limit) ->
                own(DeletedAccounts.over(calls).deleted(from, limit), found -> found.account());
    Place account = devices.place(ObjectPath.account(bucket.path().account()));
    return new AccountReaper(
        new AccountReaperConfig(Duration.ofHours(1), delay, Duration.ofDays(1), 1),
        backends(),
        local(account, List.of(device), source),
        runtime.clock());
  }

  private ServiceStatus reap(int device) {
    return pass(reaper(device, Duration.ZERO));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 11, 14, 17, 23, 40, 60})
  void deletesEverythingWhereverAPassIsCutOff(int cut) throws Exception {
    fillAndDelete();
    AtomicInteger left = new AtomicInteger(cut);
    arrives = request -> left.getAndDecrement() > 0;
    reap(0);
    arrives = request -> true;
    Waiting.await("the rows of the tombstones", Duration.ofSeconds(20), () -> reap(0).left() == 0);
    for (Place place : stored) {
      assertThat(live(place)).as("%s", place.version()).hasSizeLessThan(2);
    }
    assertThat(devices.ask(bucket.primaries().getLast(), bucket, "HEAD", new Headers()).status())
        .isEqualTo(404);
  }

  @Test
  void onlyTheFirstPrimaryThatAnswersReapsAfterTheDelayAndWithAMajority() throws Exception {
    fillAndDelete();
    assertThat(pass(reaper(0, Duration.ofHours(1))).left()).isOne();
    reap(1);
    arrives = request -> deviceOf(request) != 0;
    standings.put(2, Standing.FILLING);
    assertThat(reap(1).left()).isOne();
    assertThat(live(stored.getFirst())).isEqualTo(ALL);
    standings.clear();
    assertThat(reap(1).left()).as("containers wait for all their replicas").isEqualTo(2);
    assertThat(live(stored.getFirst())).containsExactly(0);
  }

  @Test
  void leavesAnAccountThatAPrimaryHasAsExisting() throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of()), now());
    Place owner = devices.place(ObjectPath.account(bucket.path().account()));
    for (RingDevice device : owner.primaries()) {
      Waiting.await(
          "the account", () -> devices.ask(device, owner, "HEAD", new Headers()).isSuccess());
    }
    for (RingDevice device : owner.primaries().subList(0, 2)) {
      devices.ask(device, owner, "DELETE", Headers.of("X-Timestamp", now().internal()));
    }
    reap(0);
    assertThat(live(object)).isEqualTo(ALL);
  }

  @Test
  void asksAgainAfterEachPageWhetherTheAccountIsDeleted() throws Exception {
    fillAndDelete();
    before(
        request -> request.rawPath().endsWith("/c"),
        () -> arrives = request -> !request.method().equals("HEAD"));
    assertThat(reap(0).lastError().orElseThrow()).contains("no longer agree");
    assertThat(live(stored.getFirst())).isEqualTo(ALL);
  }

  @Test
  void aPauseEndsThePassWithinAContainer() throws Exception {
    fillAndDelete();
    AccountReaper reaper = reaper(0, Duration.ZERO);
    before(
        ServiceCase::deletes,
        () -> {
          reaper.gate().close();
          reaper.gate().open();
        });
    assertThat(pass(reaper).errors()).isZero();
    assertThat(live(stored.get(1))).isEqualTo(ALL);
  }
}
