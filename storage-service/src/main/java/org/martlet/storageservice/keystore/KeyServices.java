package org.martlet.storageservice.keystore;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.keymanager.KeyManager;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.ScopeKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All that a process does with scope keys. Making it asks neither a key manager nor a server.
public final class KeyServices implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeyServices.class);
  private static final int LEAVE_SECONDS = 3;
  private static final int TICK_SECONDS = 5;
  private static final int ROUND_SECONDS = 45;

  /// Where things are stored.
  ///
  /// @param keys needs majorities
  /// @param anyKeys the same objects; reads any replica if no majority answers
  /// @param state all that is no key; needs majorities
  public record Places(SmallObjects keys, SmallObjects anyKeys, SmallObjects state) {}

  /// @param name tells this proxy from the others; the same after a restart
  /// @param background must accept every task
  public record Environment(
      String name,
      InstantSource clock,
      Ticker ticker,
      RandomGenerator random,
      Executor background,
      MeterRegistry meters) {}

  private final EncryptionConfig config;
  private final Managers managers;
  private final ProxyRoster roster;
  private final KeyWatch watch;
  private final StoredScopeKeys keys;
  private final KeyMaintenance maintenance;
  private final Chores timer;
  private final List<Chore> chores = new CopyOnWriteArrayList<>();

  /// Has no thread until somebody waits for it.
  private final ExecutorService watcher =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("key-watch").factory());

  /// @param clients by the names of the configured managers; closed with this
  public KeyServices(
      EncryptionConfig config,
      Map<String, KeyManager> clients,
      Places places,
      Environment process) {
    this.config = config;
    this.timer = Chores.of(process.clock);
    this.managers = new Managers(clients, new KeyMeters(process.meters));
    KeyObjects objects = new KeyObjects(places.keys, places.anyKeys, new KeyIndex(places.state));
    this.roster = new ProxyRoster(places.state, config, process.name, process.clock);
    MasterKeys masters = new MasterKeys(places.state, managers, roster);
    CurrentKeys current =
        new CurrentKeys(config, places.state, objects, masters, process.clock, process.random);
    Suspects suspects = new Suspects();
    this.keys = new StoredScopeKeys(config, current, objects, managers, suspects, process);
    this.watch = new KeyWatch(config, objects, masters, suspects, keys, process.clock);
    this.maintenance = new KeyMaintenance(config, objects, masters, current, keys);
  }

  public EncryptionConfig config() {
    return config;
  }

  public ScopeKeys keys() {
    return keys;
  }

  public KeyMaintenance maintenance() {
    return maintenance;
  }

  public KeyWatch watch() {
    return watch;
  }

  int cached() {
    return keys.cached();
  }

  /// Begins to look for problems, and to tell other proxies of this one.
  public void startWatching() {
    chores.add(timer.every("key-watch", Duration.ofSeconds(TICK_SECONDS), watch::tick));
    chores.add(timer.every("key-sweep", Duration.ofMinutes(1), keys::sweep));
  }

  /// Waits for a new round of the watch.
  ///
  /// @throws Failure if that fails or takes too long
  public void lookNow() throws InterruptedException {
    Future<?> round =
        watcher.submit(
            () -> {
              watch.round();
              return watch;
            });
    try {
      round.get(ROUND_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Failure failure ? failure : new IllegalStateException(e);
    } catch (TimeoutException e) {
      throw Failure.unavailable("the check of the keys did not end in time");
    } finally {
      round.cancel(false);
    }
  }

  /// A round that is under way could announce this proxy again.
  private boolean leave() throws InterruptedException {
    for (Chore chore : chores) {
      chore.join(Duration.ofSeconds(LEAVE_SECONDS));
    }
    roster.leave();
    return true;
  }

  @Override
  public void close() {
    chores.forEach(Chore::close);
    try {
      Future<?> left = watcher.submit(this::leave);
      watcher.shutdown();
      left.get(LEAVE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      LOG.debug("this proxy may stay in the roster until its entry expires", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      chores.forEach(Chore::abort);
      watcher.shutdownNow();
      managers.close();
    }
  }
}
