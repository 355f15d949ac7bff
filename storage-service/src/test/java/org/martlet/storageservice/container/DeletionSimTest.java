package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.Interleaving;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.container.LeasingReplicas.Replica;

/// Two deleters race with two writers, through proxies with different clocks. Each request may miss
/// one replica, and each proxy may be paused or die between any two steps.
@Tag("short")
@Tag("simulations")
class DeletionSimTest {
  @Test
  void aDeletionAndAWriteNeverBothSucceed() throws Exception {
    long[] seeds = Seeds.from(1, 150, 400);
    Set<Boolean> survived = new HashSet<>();
    for (long seed : seeds) {
      survived.add(new World(seed).run());
    }
    assertThat(survived).hasSize(seeds.length < 50 ? survived.size() : 2);
  }

  private static final class Death extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private interface Request {
    void run() throws InterruptedException;
  }

  private static final class World extends Ticker {
    private final String name;
    private final Random random;
    private final Interleaving threads;
    private final LeasingReplicas replicas = new LeasingReplicas(this);
    private final List<String> acknowledged = new ArrayList<>();
    private final List<Integer> deletions = new ArrayList<>();
    private long nanos;
    private boolean hasFaults;
    private boolean wasMissing;

    World(long seed) {
      this.name = "-Dsim.seed=" + seed;
      this.random = new Random(seed * 0x9e3779b97f4a7c15L);
      this.threads = new Interleaving(random.nextLong());
      replicas.policy = LeasingProxy.STRONG;
    }

    @Override
    public long read() {
      return nanos;
    }

    /// @return whether the container is left
    boolean run() throws InterruptedException {
      nanos += Duration.ofSeconds(10).toNanos();
      proxy("creator").change("PUT", 5000, "X-Container-Read", "kept");
      replicas.reached = this::reached;
      replicas.meanwhile = this::step;
      LeasingProxy a = proxy("a");
      LeasingProxy b = proxy("b");
      hasFaults = true;
      threads.run(
          List.of(
              client(() -> deletions.add(a.delete(random.nextInt(10_000)))),
              client(() -> deletions.add(b.delete(random.nextInt(10_000)))),
              client(() -> write(a, "one")),
              client(() -> write(proxy("c"), "two"))));
      hasFaults = false;
      return check();
    }

    private boolean check() {
      ContainerInfo left = proxy("later").info();
      assertThat(deletions).as(name).filteredOn(status -> status == 204).hasSizeLessThan(2);
      if (wasMissing || deletions.contains(204) || deletions.contains(404)) {
        assertThat(left.exists()).as(name).isFalse();
      }
      if (deletions.contains(204)) {
        assertThat(replicas.isListed()).as(name).isFalse();
      }
      if (left.exists() || !acknowledged.isEmpty()) {
        replicas.all.forEach(one -> replicas.all.forEach(one::replicateFrom));
        assertThat(proxy("last").info().readAcl()).as(name).isEqualTo("kept");
        assertThat(replicas.isListed()).as(name).isTrue();
      }
      return left.exists();
    }

    private void write(LeasingProxy proxy, String object) {
      ContainerInfo before = proxy.info();
      if (!before.exists()) {
        wasMissing = true;
        return;
      }
      threads.rest(random.nextInt(150));
      for (Replica replica : reached()) {
        replica.row(object, true);
        step();
      }
      if (proxy.info().keepsWriteTo(before)) {
        acknowledged.add(object);
      } else {
        wasMissing = true;
      }
    }

    private Runnable client(Request request) {
      return () -> {
        try {
          threads.rest(random.nextInt(10));
          request.run();
        } catch (Death | Failure unanswered) {
          // The client does not learn the result.
        } catch (InterruptedException e) {
          throw new AssertionError(e);
        }
      };
    }

    private LeasingProxy proxy(String holder) {
      return new LeasingProxy(holder, replicas, this::pause, this, Runnable::run);
    }

    private List<Replica> reached() {
      List<Replica> some = new ArrayList<>(replicas.all);
      Collections.shuffle(some, random);
      return some.subList(0, 2 + random.nextInt(2));
    }

    /// Time passes faster than others work, so that they seem paused.
    private void pause(Duration time) {
      long end = nanos + time.toNanos();
      if (time.toSeconds() > 0 || random.nextInt(8) == 0) {
        threads.step();
      }
      nanos = Math.max(nanos, end);
    }

    private void step() {
      int dice = hasFaults ? random.nextInt(200) : -1;
      if (dice == 0) {
        throw new Death();
      }
      if (dice == 1 || dice == 2) {
        replicas.all.get(random.nextInt(3)).replicateFrom(replicas.all.get(random.nextInt(3)));
      } else if (dice == 3) {
        replicas.all.get(random.nextInt(3)).restart();
      }
      threads.rest(dice > 190 ? random.nextInt(400) : 0);
    }
  }
}
