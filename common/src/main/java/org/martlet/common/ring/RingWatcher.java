package org.martlet.common.ring;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Updates a [RingHolder] when its ring file changes.
///
/// A file counts as changed if its time, size or inode *differs* from the last check. The time may
/// also be earlier, because an operator may restore an older ring. If a file is missing or broken,
/// the ring stays as it is, and the log reports this only once.
///
/// Previous rings survive a restart: they are stored beside the file ([PreviousRingFiles]) until
/// all data has moved. If the directory is not writable, a restart forgets them.
///
/// - Threads: [#check] blocks on file I/O, so call it on a platform thread; only one check runs at
///   a time.
public final class RingWatcher {
  /// The time between two checks, as in Swift.
  public static final Duration INTERVAL = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(RingWatcher.class);

  private final Path file;
  private final RingRule rule;
  private final PreviousRingFiles before;
  private final RingHolder holder;
  private final RestMark rest;
  private Optional<SeenRing> history = Optional.empty();
  private volatile Stamp seen;
  private @Nullable String reported;

  /// The rings of [RingHolder#previous] that are stored in files.
  private List<Ring> kept;

  /// Where data must have arrived before this process's new devices vote: the name of that mark.
  private String arrivalScope = "everywhere";

  private volatile RingFile.Loaded loaded;
  private Consumer<RingFile.Loaded> listener = ring -> {};

  private RingWatcher(
      Path file,
      RingRule rule,
      PreviousRingFiles before,
      RingHolder holder,
      Stamp seen,
      RingFile.Loaded loaded) {
    this.file = file;
    this.rule = rule;
    this.before = before;
    this.holder = holder;
    this.seen = seen;
    this.loaded = loaded;
    this.kept = holder.previous();
    this.rest = new RestMark(file, loaded.md5(), holder);
    if (!kept.isEmpty() && arrivalMark(kept).isSet()) {
      holder.arrivalNoted();
    }
  }

  /// Reads the file for the first time.
  ///
  /// @throws RingFileException if the ring or a previous one is not usable: a server cannot start
  ///     without them
  public static RingWatcher open(Path file) throws RingFileException {
    return open(file, RingRule.ANY, Ticker.systemTicker());
  }

  /// The same for a ring that must follow a rule, now and after each change.
  public static RingWatcher open(Path file, RingRule rule, Ticker ticker) throws RingFileException {
    Stamp stamp = stamp(file);
    RingFile.Loaded loaded = load(file, rule);
    PreviousRingFiles before = new PreviousRingFiles(file);
    RingHolder holder = new RingHolder(loaded.ring(), before.read(loaded.ring()), ticker::read);
    return new RingWatcher(file, rule, before, holder, stamp, loaded);
  }

  private static RingFile.Loaded load(Path file, RingRule rule) throws RingFileException {
    RingFile.Loaded loaded = RingFile.load(file);
    Optional<String> fault = rule.fault(loaded.ring());
    if (fault.isPresent()) {
      throw new RingFileException(file, fault.get());
    }
    return loaded;
  }

  RingRule rule() {
    return rule;
  }

  public Path file() {
    return file;
  }

  public RingHolder holder() {
    return holder;
  }

  /// The current ring, with the MD5 of its file.
  public RingFile.Loaded loaded() {
    return loaded;
  }

  /// When the file of the current ring was written.
  public Instant modified() {
    return seen.time().toInstant();
  }

  /// Sets the listener for rings that come into force from now on.
  public synchronized void onChange(Consumer<RingFile.Loaded> change) {
    listener = change;
  }

  /// From now on, [RingHolder#awaited] also has the devices that leave without being named.
  ///
  /// @throws RingFileException if the file that lists the earlier ones cannot be read
  public synchronized void noticeDepartures(InstantSource clock) throws RingFileException {
    List<Ring> previous = holder.previous();
    SeenRing past =
        new SeenRing(file, previous.isEmpty() ? holder.current() : previous.getLast(), clock);
    holder.notice(past.next(holder.current()));
    history = Optional.of(past);
  }

  /// Checks every [#INTERVAL] from now on, until the future is cancelled.
  public ScheduledFuture<?> watch(ScheduledExecutorService scheduler) {
    long period = INTERVAL.toMillis();
    return scheduler.scheduleWithFixedDelay(
        this::checkAndGoOn, period, period, TimeUnit.MILLISECONDS);
  }

  /// An executor does not repeat a task that throws. Then the ring would never change again.
  private void checkAndGoOn() {
    try {
      check();
    } catch (RuntimeException e) {
      LOG.error("{}: the ring file could not be checked", file, e);
    }
  }

  /// Reloads the ring if its file has changed.
  ///
  /// @return whether there is a new ring
  public synchronized boolean check() {
    try {
      // Take the stamp before reading: a file that is replaced in between is read again next time.
      Stamp now = stamp(file);
      if (now.equals(seen)) {
        keepProgress();
        return false;
      }
      RingFile.Loaded arrived = load(file, rule);
      holder.replace(
          arrived.ring(), history.map(past -> past.next(arrived.ring())).orElse(List.of()));
      keepPrevious();
      seen = now;
      loaded = arrived;
      reported = null;
      LOG.info("{}: now at ring version {}", file, arrived.ring().version());
      listener.accept(arrived);
      return true;
    } catch (RingFileException e) {
      reportOnce(e.getMessage());
      return false;
    } finally {
      rest.update(loaded.md5());
    }
  }

  /// Stores the current ring before another one replaces its file, if it will still be needed: a
  /// process that dies in between then finds it at the next start.
  ///
  /// @throws IOException if it cannot be written
  synchronized void keepBefore(Ring next) throws IOException {
    keep(holder.previousOf(next));
  }

  private void keep(List<Ring> previous) throws IOException {
    if (!previous.isEmpty() && !kept.contains(previous.getFirst())) {
      before.add(previous.getFirst());
    }
    kept = previous;
  }

  /// For a process whose new devices vote once its own data has moved: takes over what it knew
  /// before its restart, and keeps its notes apart from those of other processes of this machine.
  ///
  /// @param server this process's address
  public synchronized void recallSettled(String server) {
    arrivalScope = "own-" + server;
    List<Ring> previous = holder.previous();
    if (previous.isEmpty()) {
      return;
    }
    if (new SettledMark(file, server, previous.getFirst(), loaded).isSet()) {
      // Earlier releases wrote this mark and never removed the files, which may be years old.
      holder.settled(previous);
      kept = List.of();
    } else if (arrivalMark(previous).isSet()) {
      holder.arrivalNoted();
    }
  }

  /// Stores how far the move is, so that a restart does not go back in it. Cheap if that is stored.
  public synchronized void keepProgress() {
    List<Ring> arrived = holder.arrivedUnnoted();
    if (!arrived.isEmpty()) {
      arrivalMark(arrived).set();
      holder.arrivalNoted();
    }
    forgetSettled();
  }

  private SettledMark arrivalMark(List<Ring> previous) {
    return new SettledMark(file, arrivalScope, previous.getFirst(), loaded);
  }

  private void keepPrevious() {
    try {
      keep(holder.previous());
    } catch (IOException e) {
      LOG.warn(
          "{}: cannot save the previous ring, so a restart before all data has moved loses it: {}",
          file,
          e.toString());
    }
  }

  /// Removes the files of previous rings. Other processes of this machine may use the same files;
  /// the first process that knows that all data has moved removes them.
  private void forgetSettled() {
    if (kept.isEmpty() || !holder.previous().isEmpty()) {
      return;
    }
    kept = List.of();
    try {
      before.delete();
    } catch (IOException e) {
      LOG.warn("{}: cannot remove the files of previous rings: {}", file, e.toString());
    }
  }

  private void reportOnce(@Nullable String fault) {
    if (!Objects.equals(fault, reported)) {
      LOG.warn("refused a new ring and kept version {}: {}", holder.current().version(), fault);
      reported = fault;
    }
  }

  private static Stamp stamp(Path file) throws RingFileException {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return new Stamp(found.lastModifiedTime(), found.size(), found.fileKey());
    } catch (NoSuchFileException e) {
      throw new RingFileException(file, "there is no such file", e);
    } catch (IOException e) {
      throw new RingFileException(file, "cannot be read: " + e, e);
    }
  }

  private record Stamp(FileTime time, long size, @Nullable Object inode) {}
}
