package org.martlet.storageservice;

import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.storageservice.container.Failure;

/// Small objects in memory, whose names are ASCII.
public final class MemorySmallObjects implements SmallObjects {
  public final NavigableMap<String, byte[]> all = new ConcurrentSkipListMap<>();

  /// Names whose rows the listing has lost.
  public final Set<String> unlisted = new ConcurrentSkipListSet<>();

  /// Names whose content full disks keep from a majority.
  public final Set<String> unsettled = new ConcurrentSkipListSet<>();

  /// Whether nobody answers.
  public volatile boolean isDown;

  /// How often content was asked for.
  public volatile int reads;

  /// Runs before content is replaced, as if somebody else came first.
  public volatile Runnable beforeReplacing = () -> {};

  private final AtomicInteger mark = new AtomicInteger();

  @Override
  public String mark(String name) {
    check();
    return mark.get() == 0 ? "" : mark.toString();
  }

  @Override
  public void changeMarks(Collection<String> names) {
    check();
    mark.incrementAndGet();
  }

  private void check() {
    if (isDown) {
      throw Failure.unavailable("a fault of the test");
    }
  }

  @Override
  public Optional<byte[]> read(String name) {
    reads++;
    check();
    return Optional.ofNullable(all.get(name));
  }

  @Override
  public Optional<byte[]> readLasting(String name) {
    if (unsettled.contains(name)) {
      throw Failure.full();
    }
    return read(name);
  }

  @Override
  public void write(String name, byte[] content, Optional<Instant> until) {
    check();
    all.put(name, content);
  }

  @Override
  public synchronized boolean replace(
      String name, Optional<byte[]> known, byte[] content, Optional<Instant> until) {
    check();
    beforeReplacing.run();
    if (!Arrays.equals(all.get(name), known.orElse(null))) {
      return false;
    }
    all.put(name, content);
    return true;
  }

  @Override
  public boolean delete(String name) {
    check();
    return all.remove(name) != null;
  }

  @Override
  public List<String> list(String prefix, String after, int limit) {
    check();
    return all.keySet().stream()
        .filter(name -> name.startsWith(prefix) && name.compareTo(after) > 0)
        .filter(name -> !unlisted.contains(name))
        .limit(limit)
        .toList();
  }
}
