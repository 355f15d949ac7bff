package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.history.History;
import org.martlet.common.history.History.Change;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.container.LeasingReplicas.Replica;

/// Three proxies with different clocks change and look up one container, while replicas miss
/// changes, restart and lose their disks. No lookup may show a state from before a change that was
/// acknowledged when the lookup began. Until then one proxy may know it and another not, so a
/// setting is a register at each proxy.
@Tag("short")
@Tag("simulations")
class LeaseSimTest {
  private static final List<String> KEYS = List.of("x-container-read", "x-container-sysmeta-lock");
  private static final String GONE = null;
  private static final int STEPS = 300;

  @Test
  void noProxyActsOnSettingsThatAnAcknowledgedChangeHasReplaced() {
    long[] seeds = Seeds.from(1, 6, 25);
    int checked = 0;
    for (long seed : seeds) {
      History history = new World(seed, true).run();
      assertThat(history.violations()).as("-Dsim.seed=%d", seed).isEmpty();
      checked += history.size();
    }
    assertThat(checked).isGreaterThan(seeds.length * STEPS);
  }

  @Test
  void theCheckerFindsOldSettingsIfAChangeDoesNotWaitForLeases() {
    assertThat(LongStream.rangeClosed(1, 25))
        .anyMatch(seed -> !new World(seed, false).run().violations().isEmpty());
  }

  /// One thread plays all parts: others act between the requests of the proxy whose turn it is.
  private static final class World extends Ticker {
    private final long seed;
    private final Random random;
    private final LeasingReplicas replicas = new LeasingReplicas(this);
    private final List<LeasingProxy> proxies = new ArrayList<>();
    private final List<List<Runnable>> renewals = new ArrayList<>();
    private final Set<Integer> loading = new HashSet<>();
    private final boolean waits;
    private long moments;
    private final History history = new History(() -> 1000 * moments++);
    private long nanos;
    private long clock = 1000;
    private int depth;
    private boolean isChanging;
    private boolean exists;
    private Replica wiped;

    /// @param waits whether time passes while a change waits for leases
    World(long seed, boolean waits) {
      this.waits = waits;
      this.seed = seed;
      this.random = new Random(seed);
      replicas.reached = this::reached;
      replicas.changed = this::changed;
      replicas.meanwhile = () -> others(random.nextInt(3));
      for (int i = 0; i < 3; i++) {
        List<Runnable> own = new ArrayList<>();
        renewals.add(own);
        proxies.add(new LeasingProxy("proxy" + i, replicas, this::pause, this, own::add));
      }
    }

    @Override
    public long read() {
      return nanos;
    }

    History run() {
      for (int i = 0; i < STEPS; i++) {
        step();
      }
      return history;
    }

    private List<Replica> reached() {
      List<Replica> some = new ArrayList<>(replicas.all);
      Collections.shuffle(some, random);
      return some;
    }

    /// One replica may miss a change, unless another one lacks the container.
    private List<Replica> changed(List<Replica> all) {
      boolean mayMiss = wiped == null && all.stream().allMatch(Replica::exists);
      return mayMiss && random.nextBoolean() ? all.subList(0, 2) : all;
    }

    private void pause(Duration time) {
      long end = nanos + time.toNanos();
      others(2);
      nanos = waits ? Math.max(nanos, end) : nanos;
    }

    private void others(int steps) {
      depth++;
      for (int i = 0; i < steps && depth < 3; i++) {
        step();
      }
      depth--;
    }

    private void step() {
      int proxy = random.nextInt(proxies.size());
      int dice = random.nextInt(100);
      if (dice < 55) {
        lookUp(proxy);
      } else if (dice < 75) {
        nanos += Duration.ofMillis(random.nextInt(depth == 0 ? 900 : 100)).toNanos();
      } else if (dice < 92) {
        change(proxy);
      } else {
        fault(replicas.all.get(random.nextInt(3)));
      }
    }

    private void lookUp(int proxy) {
      if (!loading.add(proxy)) {
        return;
      }
      while (!renewals.get(proxy).isEmpty()) {
        renewals.get(proxy).removeFirst().run();
      }
      History.Read read = history.read("proxy " + proxy);
      ContainerInfo info = proxies.get(proxy).info();
      loading.remove(proxy);
      // Deletions here have no closing mark, for which lookups would wait.
      if (isChanging && !exists && !info.exists()) {
        return;
      }
      for (String key : KEYS) {
        read.saw(
            register(key, proxy), info.exists() ? Strings.nullToEmpty(info.header(key)) : GONE);
      }
    }

    private static String register(String key, int proxy) {
      return key + " at proxy " + proxy;
    }

    private void change(int proxy) {
      if (isChanging) {
        return;
      }
      isChanging = true;
      clock += 100;
      if (!exists || random.nextInt(8) == 0) {
        exists = !exists;
        change(proxy, KEYS, exists ? "" : GONE, exists ? "PUT" : "DELETE", clock);
      } else {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        String value = random.nextInt(4) == 0 ? "" : "v" + clock;
        change(proxy, List.of(key), value, "POST", clock - 250L * proxy, key, value);
      }
      isChanging = false;
    }

    private void change(
        int proxy, List<String> keys, String value, String method, long at, String... headers) {
      List<Change> changes = new ArrayList<>();
      for (String key : keys) {
        for (int reader = 0; reader < proxies.size(); reader++) {
          changes.add(history.write("proxy " + proxy, register(key, reader), value));
        }
      }
      boolean dies = method.equals("POST") && random.nextInt(8) == 0;
      if (dies) {
        reached().getFirst().answer(LeasingProxy.ask(method, at, headers));
      }
      boolean isDone = !dies && proxies.get(proxy).change(method, at, headers) < 300;
      assertThat(isDone || method.equals("POST")).as("%s, seed %d", method, seed).isTrue();
      changes.forEach(isDone ? Change::done : Change::unknown);
    }

    private void fault(Replica replica) {
      int dice = random.nextInt(10);
      if (dice < 3) {
        replica.restart();
      } else if (depth > 0) {
        return;
      } else if (wiped != null) {
        replicas.all.forEach(wiped::replicateFrom);
        wiped.standing = Standing.VOTER;
        wiped = null;
      } else if (dice < 6) {
        replica.replicateFrom(replicas.all.get(random.nextInt(3)));
      } else if (replicas.all.stream().allMatch(Replica::exists)) {
        wiped = replica;
        replica.wipe();
        if (random.nextBoolean()) {
          replica.answer(LeasingProxy.ask("PUT", clock + 50));
        }
      }
    }
  }
}
