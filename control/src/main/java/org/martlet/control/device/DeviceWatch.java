package org.martlet.control.device;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceHost;
import org.martlet.common.device.Probations;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.Disk;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.control.fast.FastDrives;
import org.martlet.control.witness.Witnesses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the devices of a running service in step with the directories below its root: every second
/// each [DeviceSlot] looks at its own. It never makes a device (ADR 4).
///
/// - Bound: a thread for each name below the root, so that a disk that hangs stops only itself.
/// - A start waits only a while for a slow device, and only once. It serves when it is ready.
/// - Threads: any; [#recall], [#openAll], [#serve], [#follow] and [#close] block.
public final class DeviceWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration STOP = Duration.ofSeconds(5);
  private static final int WAITING = 4;

  /// The result of an operator's request.
  public enum Outcome {
    DONE,
    /// The service has no such directory.
    UNKNOWN,
    /// The device is still being opened or closed, or its disk hangs.
    BUSY
  }

  /// @param steps how many are running or waiting
  private record Place(DeviceSlot slot, ThreadPoolExecutor thread, AtomicInteger steps) {}

  private final ServedDevices devices;
  private final Disk disk;
  private final String cluster;
  private final DeviceHost host;
  private final Witnesses witnesses;
  private final FastDrives fast;
  private final Duration patience;
  private final Map<String, Place> places = new ConcurrentHashMap<>();
  private final Set<String> taken = ConcurrentHashMap.newKeySet();

  /// Has no thread until an operator asks for something.
  private final ExecutorService requests =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("devices").factory());

  private volatile Optional<Chore> looks = Optional.empty();
  private volatile @Nullable DeviceWork background;

  /// @param cluster its id
  /// @param witnesses are started and closed with this
  public DeviceWatch(
      ServedDevices devices,
      Disk disk,
      String cluster,
      DeviceHost host,
      Witnesses witnesses,
      FastDrives fast) {
    // A disk is a witness of the others, so it gets as long as a silent server.
    this(devices, disk, cluster, host, witnesses, fast, Witnesses.OUT_OF_REACH);
  }

  /// @param patience how long each step of a start waits for a device
  public DeviceWatch(
      ServedDevices devices,
      Disk disk,
      String cluster,
      DeviceHost host,
      Witnesses witnesses,
      FastDrives fast,
      Duration patience) {
    this.fast = fast;
    this.patience = patience;
    this.devices = devices;
    this.disk = disk;
    this.cluster = cluster;
    this.host = host;
    this.witnesses = witnesses;
  }

  /// A view of the names of all devices, whether they are open or not.
  public Collection<String> names() {
    return taken;
  }

  /// Where a scan notes on a device what it has found unreferenced.
  public Probations probations(String device, String kind) {
    return new Probations(disk, devices.root().resolve(device), kind);
  }

  /// Reads what the devices know of each other, and asks the witnesses. This comes first.
  public void recall() {
    discover();
    startWith(DeviceSlot::recall);
    witnesses.compareClocks();
    witnesses.exchange();
  }

  /// Opens the devices that are there, all at once. They get no requests yet.
  public void openAll() {
    startWith(DeviceSlot::follow);
  }

  /// Hears the witnesses that have not answered, opens what is not open or must lose its vote, and
  /// lets requests in. The server must listen by now.
  public void serve() {
    witnesses.settle();
    openAll();
    witnesses.start();
  }

  private void startWith(Consumer<DeviceSlot> step) {
    List<String> slow = onAll(step, patience);
    if (!slow.isEmpty()) {
      LOG.warn("the start goes on without {}: each device serves when it is ready", slow);
    }
  }

  /// Gives all devices a step, and waits for them. A start does not wait for those that are still
  /// busy with an earlier step.
  ///
  /// @return the names of those for which it has waited in vain
  private List<String> onAll(Consumer<DeviceSlot> step, Duration limit) {
    Predicate<DeviceSlot> done =
        slot -> {
          step.accept(slot);
          return true;
        };
    Map<String, CompletableFuture<Outcome>> awaited = new TreeMap<>();
    places.forEach(
        (name, place) -> {
          boolean wasIdle = place.steps().get() == 0;
          CompletableFuture<Outcome> outcome = on(name, done);
          if (wasIdle || requests.isShutdown()) {
            awaited.put(name, outcome);
          }
        });
    CompletableFuture.allOf(awaited.values().toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    awaited.values().removeIf(CompletableFuture::isDone);
    return List.copyOf(awaited.keySet());
  }

  /// The second round stores on each disk what the first has stamped on the others.
  private void stampForTheLastTime() {
    for (int round = 0; round < 2; round++) {
      onAll(DeviceSlot::stamp, Witnesses.PATIENCE);
    }
    witnesses.exchange();
  }

  /// Starts the background work on the open devices, and follows all changes from now on. Call this
  /// once, after [#serve].
  public void follow(DeviceWork work) {
    background = work;
    // Every step ends with the start of the work.
    startWith(slot -> {});
    looks = Optional.of(witnesses.chores().every("devices", INTERVAL, this::lookAround));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // slots report their own failures
  private synchronized void lookAround() {
    Set<String> there = discover();
    places.forEach(
        (name, place) -> {
          if (place.steps().get() > 0) {
            return;
          }
          if (there.contains(name) || taken.contains(name)) {
            look(name);
          } else {
            places.remove(name);
            place.thread().shutdown();
          }
        });
  }

  /// Touches no device: the entries are only listed.
  private synchronized Set<String> discover() {
    try {
      Set<String> there = Set.copyOf(disk.list(devices.root()));
      there.stream()
          .filter(name -> !places.containsKey(name))
          .filter(DeviceDirectories::isDeviceName)
          .filter(name -> devices.names().isEmpty() || devices.names().contains(name))
          .forEach(name -> places.computeIfAbsent(name, this::place));
      return there;
    } catch (IOException e) {
      LOG.debug("cannot look for new devices in {} now", devices.root(), e);
      return Set.of();
    }
  }

  private Place place(String name) {
    return new Place(
        new DeviceSlot(
            name,
            devices.root().resolve(name),
            new Lookout(devices, name, disk, cluster),
            host,
            fast.before(witnesses.of(name, disk), name, cluster),
            disk),
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING),
            Thread.ofPlatform().daemon().name("watch-" + name).factory()),
        new AtomicInteger());
  }

  private CompletableFuture<Outcome> look(String name) {
    return on(
        name,
        slot -> {
          slot.follow();
          return true;
        });
  }

  /// Opens a device now, also one that has failed, was refused or was closed.
  public CompletableFuture<Outcome> open(String name) {
    return asked(name, DeviceSlot::open);
  }

  /// Closes a device, so that its disk can be unmounted.
  public CompletableFuture<Outcome> close(String name) {
    return asked(name, DeviceSlot::close);
  }

  private CompletableFuture<Outcome> asked(String name, Predicate<DeviceSlot> step) {
    if (background == null || requests.isShutdown()) {
      return CompletableFuture.completedFuture(Outcome.BUSY);
    }
    return CompletableFuture.runAsync(this::discover, requests).thenCompose(seen -> on(name, step));
  }

  private CompletableFuture<Outcome> on(String name, Predicate<DeviceSlot> step) {
    Place place = places.get(name);
    if (place == null) {
      return CompletableFuture.completedFuture(Outcome.UNKNOWN);
    }
    place.steps().incrementAndGet();
    try {
      return CompletableFuture.supplyAsync(() -> run(name, place, step), place.thread());
    } catch (RejectedExecutionException e) {
      place.steps().decrementAndGet();
      return CompletableFuture.completedFuture(Outcome.BUSY);
    }
  }

  private Outcome run(String name, Place place, Predicate<DeviceSlot> step) {
    DeviceSlot slot = place.slot();
    try {
      boolean done = step.test(slot);
      DeviceWork work = background;
      if (work != null) {
        slot.keepWorking(work);
      }
      return done ? Outcome.DONE : Outcome.BUSY;
    } catch (RuntimeException | Error e) {
      LOG.error("device {} could not be opened or closed", name, e);
      FatalErrors.passOn(e);
      return Outcome.BUSY;
    } finally {
      if (slot.isTaken()) {
        taken.add(name);
      } else {
        taken.remove(name);
      }
      place.steps().decrementAndGet();
    }
  }

  /// Stops following; the devices stay as they are. No thread is interrupted: that would close the
  /// files that it uses.
  @Override
  public void close() {
    boolean hasServed = background != null && !requests.isShutdown();
    looks.ifPresent(Chore::close);
    requests.shutdown();
    witnesses.close();
    if (hasServed) {
      stampForTheLastTime();
    }
    places.values().forEach(place -> place.thread().shutdown());
    long until = System.nanoTime() + STOP.toNanos();
    try {
      for (Place place : places.values()) {
        if (!place.thread().awaitTermination(until - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          LOG.warn("a device is still being opened or closed");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
