package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.martlet.common.runtime.Waiting;
import org.martlet.proxyserver.auth.keys.KeyDocument.Opened;
import org.martlet.storageservice.ChangeMarks;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.IdentityPolicy;

@Timeout(20)
class KnownEntriesTest {
  private final Map<String, Opened> stored = new HashMap<>();
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean isDown;
  private boolean isSlow;
  private int asked;
  private int failures;
  private long nanos;
  private final MemorySmallObjects marks = new MemorySmallObjects();
  private boolean isStrong;
  private final ChangeMarks byPolicy =
      new ChangeMarks() {
        @Override
        public String mark(String name) {
          if (isStrong && isDown) {
            throw Failure.unavailable("a fault of the test");
          }
          return marks.mark(name);
        }

        @Override
        public boolean isStrong() {
          return isStrong;
        }

        @Override
        public void changeMarks(Collection<String> names) throws InterruptedException {
          marks.changeMarks(names);
        }
      };

  private final KnownEntries<Opened> keys =
      new KnownEntries<>(
          this::look,
          Opened::memory,
          byPolicy,
          new AccessKeyConfig(Duration.ofSeconds(10), Duration.ofHours(1), 100, 10),
          run(),
          new Ticker() {
            @Override
            public long read() {
              return nanos;
            }
          });

  private Executor run() {
    return task -> {
      if (isSlow) {
        waiting.add(task);
      } else {
        task.run();
      }
    };
  }

  private Optional<Opened> look(String id) {
    asked++;
    if (isDown || failures-- > 0) {
      throw Failure.unavailable("a fault of the test");
    }
    return Optional.ofNullable(stored.get(id));
  }

  private void add(String id) {
    AccessKey key = new AccessKey(id, "a:b", "", Instant.EPOCH, Optional.empty(), false);
    stored.put(id, new Opened(key, Optional.of("secret")));
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }

  @Test
  void keysWithLargePoliciesCountByTheirMemory() throws Exception {
    Optional<IdentityPolicy> policy = Optional.of(IdentityPolicy.stored("*a".repeat(1000)));
    for (int i = 0; i < 40; i++) {
      String id = "key" + i % 20;
      stored.put(
          id,
          new Opened(
              new AccessKey(id, "a:b", "", Instant.EPOCH, Optional.empty(), false, policy),
              Optional.of("secret")));
      assertThat(keys.find(id)).isPresent();
    }

    assertThat(asked).as("at most six fit").isGreaterThanOrEqualTo(34);
  }

  @Test
  void underStrongNoKeyIsUsedThatTheClusterDoesNotConfirm() throws Exception {
    isStrong = true;
    add("a");
    keys.find("a");
    isDown = true;
    assertThatThrownBy(() -> keys.find("a")).isInstanceOf(Failure.class);
    isDown = false;
    assertThat(keys.find("a")).isPresent();
  }

  @Test
  void underStrongARequestDoesNotInheritTheFailureOfAnEarlierOne() throws Exception {
    isStrong = true;
    add("a");
    failures = 1;
    assertThatThrownBy(() -> keys.find("a")).isInstanceOf(Failure.class);
    assertThat(keys.find("a")).isPresent();
  }

  @Test
  void aKeyThatAnotherProxyHasRevokedIsRefusedAtOnce() throws Exception {
    add("a");
    assertThat(keys.find("a")).isPresent();
    stored.clear();
    marks.changeMarks(List.of("a"));
    assertThat(keys.find("a")).isEmpty();
    assertThat(keys.find("a")).isEmpty();
    assertThat(asked).isEqualTo(2);
  }

  @Test
  void aLookupThatFailedBeforeARevocationDoesNotProlongTheKey() throws Exception {
    add("a");
    keys.find("a");
    pass(Duration.ofSeconds(6));
    isDown = true;
    keys.find("a");
    isDown = false;
    stored.clear();
    marks.changeMarks(List.of("a"));
    isSlow = true;
    FutureTask<Optional<Opened>> lookup = lookUpUntilItWaits("a");
    waiting.remove().run();
    assertThat(lookup.get()).isEmpty();
  }

  @Test
  void aLookupFromBeforeARevocationThatFailsLaterDoesNotProlongTheKey() throws Exception {
    add("a");
    keys.find("a");
    pass(Duration.ofSeconds(6));
    isSlow = true;
    keys.find("a");
    stored.clear();
    marks.changeMarks(List.of("a"));
    FutureTask<Optional<Opened>> first = lookUpUntilItWaits("a");
    isDown = true;
    waiting.remove().run();
    isDown = false;
    FutureTask<Optional<Opened>> second = lookUpUntilItWaits("a");
    waiting.remove().run();
    assertThat(first.get()).isEmpty();
    assertThat(second.get()).isEmpty();
  }

  private FutureTask<Optional<Opened>> lookUpUntilItWaits(String id) {
    FutureTask<Optional<Opened>> lookup = new FutureTask<>(() -> keys.find(id));
    Thread thread = Thread.ofPlatform().start(lookup);
    Waiting.await(
        "the lookup", () -> lookup.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return lookup;
  }

  @Test
  void aLookupFromBeforeARevocationDoesNotReplaceALaterOne() throws Exception {
    add("a");
    keys.find("a");
    pass(Duration.ofSeconds(6));
    isSlow = true;
    keys.find("a");
    isSlow = false;
    stored.clear();
    marks.changeMarks(List.of("a"));
    assertThat(keys.find("a")).isEmpty();
    add("a");
    waiting.remove().run();
    isDown = true;
    assertThat(keys.find("a")).isEmpty();
  }

  @Test
  void keysWorkWhileTheirMarksCannotBeRead() throws Exception {
    add("a");
    marks.isDown = true;
    assertThat(keys.find("a")).isPresent();
    assertThat(keys.find("a")).isPresent();
    assertThat(asked).isEqualTo(1);
  }

  @Test
  void aKeyIsLookedUpOnce() throws Exception {
    add("a");
    for (int i = 0; i < 5; i++) {
      assertThat(keys.find("a")).isPresent();
      assertThat(keys.find("none")).isEmpty();
    }
    assertThat(asked).isEqualTo(2);
  }

  @Test
  void aRevokedKeyStopsInTime() throws Exception {
    add("a");
    keys.find("a");
    stored.clear();
    pass(Duration.ofSeconds(4));
    assertThat(keys.find("a")).isPresent();
    pass(Duration.ofSeconds(6));
    assertThat(keys.find("a")).isEmpty();
  }

  @Test
  void aKeyInUseIsLookedUpBesideTheRequest() throws Exception {
    add("a");
    keys.find("a");
    isSlow = true;
    pass(Duration.ofSeconds(6));
    stored.clear();
    assertThat(keys.find("a")).isPresent();
    assertThat(keys.find("a")).isPresent();
    assertThat(waiting).hasSize(1);
    waiting.remove().run();
    assertThat(keys.find("a")).isEmpty();
  }

  @Test
  void whatWasRevokedHereStopsAtOnce() throws Exception {
    add("a");
    keys.find("a");
    stored.clear();
    keys.forget("a");
    assertThat(keys.find("a")).isEmpty();
  }

  @Test
  void anOutageEndsNoKeyThatWasUsedAndInventsNoAnswer() throws Exception {
    add("a");
    add("b");
    keys.find("a");
    isDown = true;
    for (int i = 0; i < 50; i++) {
      pass(Duration.ofMinutes(1));
      assertThat(keys.find("a")).isPresent();
    }
    assertThatThrownBy(() -> keys.find("b")).isInstanceOf(Failure.class);
    pass(Duration.ofMinutes(10));
    assertThatThrownBy(() -> keys.find("a")).isInstanceOf(Failure.class);
    isDown = false;
    pass(Duration.ofSeconds(1));
    assertThat(keys.find("a")).isPresent();
    assertThat(keys.find("b")).isPresent();
  }

  @Test
  void nobodyAsksAllTheTimeDuringAnOutage() throws Exception {
    isDown = true;
    for (int i = 0; i < 100; i++) {
      assertThatThrownBy(() -> keys.find("a")).isInstanceOf(Failure.class);
    }
    assertThat(asked).isEqualTo(1);
  }

  @Test
  void afterAnOutageWhatWasRevokedMeanwhileIsNotUsedAgain() throws Exception {
    add("a");
    keys.find("a");
    isDown = true;
    pass(Duration.ofSeconds(20));
    assertThat(keys.find("a")).isPresent();
    isDown = false;
    stored.clear();
    pass(Duration.ofSeconds(20));
    assertThat(keys.find("a")).isEmpty();
  }

  @Test
  void whoeverDoesNotAnswerIsNotWaitedForWithEachRequest() throws Exception {
    add("a");
    keys.find("a");
    isSlow = true;
    pass(Duration.ofSeconds(20));
    for (int i = 0; i < 100; i++) {
      assertThat(keys.find("a")).isPresent();
    }
    assertThat(waiting).hasSize(1);
  }

  @Test
  void whoAsksForTheLatestGetsIt() throws Exception {
    keys.find("a");
    add("a");
    assertThat(keys.find("a")).isEmpty();
    assertThat(keys.latest("a")).isPresent();
    isDown = true;
    stored.clear();
    assertThat(keys.latest("a")).isPresent();
    isDown = false;
    pass(Duration.ofSeconds(1));
    assertThat(keys.latest("a")).isEmpty();
  }

  @Test
  void theMemoryHasABound() throws Exception {
    for (int i = 0; i < 10_000; i++) {
      keys.find("none " + i);
    }
    asked = 0;
    for (int i = 0; i < 10_000; i++) {
      keys.find("none " + i);
    }
    assertThat(asked).isGreaterThan(9_000);
  }
}
