package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.cli.user.UserApi;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.runtime.Seeds;
import org.martlet.common.runtime.Waiting;
import org.martlet.launcher.declare.AppliedMachine;
import org.martlet.proxyserver.auth.keys.KeyPair;

/// After a start, only the secret of its variables signs and logs in, and only as far as no
/// operator has restricted it.
@Tag("operations")
class RestartsPropertyIT {
  private static final String ADMIN = "main:admin";
  private static final List<String> USERS = List.of(ADMIN, "main:root", "other:ann");

  private AppliedMachine machine;

  private record Given(String user, String id, String secret) {}

  @BeforeEach
  void start(@TempDir Path root) throws Exception {
    machine = new AppliedMachine(root);
  }

  @AfterEach
  void stop() {
    machine.close();
  }

  static long[] seeds() {
    return Seeds.from(1, 1, 2);
  }

  private FirstUserWork begin(Given given, String buckets) {
    FirstUser user =
        FirstUser.read(
            Map.of(
                "MARTLET_USER", given.user,
                "MARTLET_ACCESS_KEY", given.id,
                "MARTLET_SECRET_KEY", given.secret,
                "MARTLET_BUCKETS", buckets));
    FirstUserWork work =
        new FirstUserWork(
            user,
            machine.home(),
            () -> UserApi.asCluster(machine.home().clusterFile()),
            machine.keys()::find,
            key -> () -> {});
    work.start();
    return work;
  }

  /// @return whether the server is ready
  private boolean restart(Given given, String buckets) {
    try (FirstUserWork work = begin(given, buckets)) {
      Waiting.await(
          "the start", () -> work.whyNotReady().isEmpty() || work.whyRefused().isPresent());
      return work.whyNotReady().isEmpty();
    }
  }

  private Given firstStart() throws Exception {
    machine.home().write(machine.home().firstKeyDue(), "");
    CompletableFuture<KeyPair> shown = new CompletableFuture<>();
    try (FirstUserWork work =
        new FirstUserWork(
            FirstUser.read(Map.of()),
            machine.home(),
            () -> UserApi.asCluster(machine.home().clusterFile()),
            machine.keys()::find,
            key -> () -> shown.complete(key))) {
      work.start();
      work.welcomed();
      Waiting.await("the first key", () -> Files.notExists(machine.home().firstKeyDue()));
      return new Given(ADMIN, shown.join().id(), shown.join().secret());
    }
  }

  private boolean signs(Given given) {
    return machine.signed(given.id, given.secret, "GET", "/") == 200;
  }

  /// A log-in would count as a guess.
  private boolean isPassword(Given given) throws Exception {
    return machine.api.hasKey(given.user, given.secret);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onlyTheLatestVariablesGiveRights(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Given now = firstStart();
    Set<Given> all = new LinkedHashSet<>(List.of(now));
    Set<String> disabledUsers = new HashSet<>();
    List<String> story = new ArrayList<>();
    boolean isDisabled = false;
    for (int round = 0; round < 10; round++) {
      Given next =
          new Given(
              random.nextBoolean() ? now.user : USERS.get(random.nextInt(USERS.size())),
              random.nextBoolean() ? now.id : "key" + round,
              random.nextInt(3) == 0 ? now.secret : "secret number " + round);
      story.add(next.toString());
      boolean keepsKey = isDisabled && next.id.equals(now.id);
      boolean isReady = restart(next, "");
      assertThat(isReady).as("%s", story).isEqualTo(!keepsKey || next.user.equals(now.user));
      Given before = now;
      if (isReady) {
        now = next;
        isDisabled = keepsKey;
        all.add(now);
      }
      for (Given one : all) {
        boolean isStated = one.id.equals(now.id) && one.secret.equals(now.secret);
        assertThat(signs(one))
            .as("%s signs after %s", one, story)
            .isEqualTo(isStated && !isDisabled && !disabledUsers.contains(now.user));
      }
      if (!before.user.equals(now.user) || !before.secret.equals(now.secret)) {
        assertThat(isPassword(before)).as("the password before %s", story).isFalse();
        assertThat(isPassword(now)).as("the password of %s", story).isEqualTo(!isDisabled);
      }
      int event = random.nextInt(6);
      if (event == 0) {
        story.add("the key is disabled");
        machine.api.setKeyDisabled(now.id, true, true);
        isDisabled = true;
      } else if (event == 1) {
        story.add("the user is disabled");
        machine.api.setUserDisabled(now.user, true);
        disabledUsers.add(now.user);
      }
    }
  }

  @Test
  void anotherUserTakesTheIdAndLeavesWhatOperatorsHaveMade() throws Exception {
    Given first = new Given(ADMIN, "app", "the first secret");
    assertThat(restart(first, "photos")).isTrue();
    KeyPair own = machine.api.createKey(ADMIN, "backups");
    machine.api.setKey(ADMIN, "set by hand");

    Given second = new Given("other:ann", "app", "the second secret");
    assertThat(restart(second, "photos,logs")).isTrue();
    assertThat(signs(first)).isFalse();
    assertThat(machine.signed("app", second.secret, "HEAD", "/logs")).isEqualTo(200);
    assertThat(machine.signed(own.id(), own.secret(), "HEAD", "/photos")).isEqualTo(200);
    assertThat(machine.logsIn(ADMIN, "set by hand")).isTrue();
  }

  /// The work stands still before it changes or checks anything but the buckets.
  @ParameterizedTest
  @CsvSource({"the first secret, true", "another secret, false"})
  void aKeyThatIsStoredAsGivenNeedNotWaitForThePassword(String secret, boolean isAdmitted) {
    assertThat(restart(new Given(ADMIN, "app", "the first secret"), "")).isTrue();
    FirstUser user =
        FirstUser.read(
            Map.of(
                "MARTLET_ACCESS_KEY",
                "app",
                "MARTLET_SECRET_KEY",
                secret,
                "MARTLET_BUCKETS",
                "new"));
    AtomicInteger lookups = new AtomicInteger();
    CompletableFuture<Void> goOn = new CompletableFuture<>();
    try (FirstUserWork work =
        new FirstUserWork(
            user,
            machine.home(),
            () -> UserApi.asCluster(machine.home().clusterFile()),
            id -> {
              if (lookups.incrementAndGet() == 2) {
                goOn.join();
              }
              return machine.keys().find(id);
            },
            key -> () -> {})) {
      work.start();
      Waiting.await("the second lookup", () -> lookups.get() == 2);

      assertThat(work.admits(signedBy("app"))).isEqualTo(isAdmitted);
      assertThat(work.admits(signedBy("apple"))).isFalse();
      assertThat(machine.signed("app", "the first secret", "HEAD", "/new"))
          .isEqualTo(isAdmitted ? 200 : 404);
      goOn.complete(null);
      Waiting.await("the start", () -> work.whyNotReady().isEmpty());
    }
  }

  private static Request signedBy(String id) {
    String signature = "AWS4-HMAC-SHA256 Credential=" + id + "/20270101/us-east-1/s3/aws4_request";
    return Request.withoutBody("GET", "/", Headers.of("Authorization", signature));
  }

  @Test
  void aLimitedKeyKeepsItsLimitsAndAMemberItsGroups() throws Exception {
    machine.apply(
        0,
        """
        user = [{ name = 'main:bob', owner = true }]
        key = [{ user = 'main:bob', id = 'viewer', secret = 'of a viewer', read_only = true }]
        """);
    Given viewer = new Given("main:bob", "viewer", "of a viewer");
    assertThat(restart(viewer, "")).isTrue();
    assertThat(signs(viewer)).isTrue();
    assertThat(machine.signed("viewer", viewer.secret, "PUT", "/made")).isEqualTo(403);
    assertThat(isPassword(viewer)).isFalse();
    assertThat(machine.api.groupsOf("main:bob")).isEqualTo(Optional.of(List.of(".admin")));
  }

  @Test
  void theServerIsNotReadyWhileItsIdIsThatOfAnotherKey() throws Exception {
    Given first = firstStart();
    KeyPair own = machine.api.createKey(ADMIN, "backups");
    Given wanted = new Given("main:root", own.id(), "the new secret");
    try (FirstUserWork work = begin(wanted, "")) {
      Waiting.await("the refusal", () -> work.whyRefused().isPresent());
      assertThat(work.whyNotReady()).isPresent();
      assertThat(signs(first)).isTrue();

      machine.api.revoke(own.id());
      Waiting.await("readiness", () -> work.whyNotReady().isEmpty());
      assertThat(signs(wanted)).isTrue();
      assertThat(signs(first)).isFalse();
    }
  }
}
