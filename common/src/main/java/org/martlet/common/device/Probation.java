package org.martlet.common.device;

import static java.util.Objects.requireNonNull;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Since when the scans of one container, or of one policy's fragments, have found each name
/// unreferenced. To lose this only makes the names wait again, so no fault of its file is an error.
///
/// - Shape: `docs/internals/disk-format.md`, `unreferenced/`.
/// - Memory: eight bytes for each of [#MAX] names. Further ones wait for a free place.
/// - Threads: one at a time; blocks on the device.
public final class Probation {
  private static final Logger LOG = LoggerFactory.getLogger(Probation.class);
  private static final int MAX = 1 << 20;
  private static final int GROUP_BYTES = Long.BYTES + Integer.BYTES;

  /// The names that were stored first at one moment.
  private static final class Group {
    private final Instant since;
    private final long[] hashes;
    private final BitSet waiting = new BitSet();

    /// Those that this round has found.
    private final BitSet found = new BitSet();

    Group(Instant since, long[] sorted) {
      this.since = since;
      this.hashes = sorted;
      waiting.set(0, sorted.length);
    }

    /// Negative unless it waits here.
    int indexOf(long hash) {
      int index = Arrays.binarySearch(hashes, hash);
      return index >= 0 && waiting.get(index) ? index : -1;
    }
  }

  private final Disk disk;
  private final Path file;
  private final List<Group> groups = new ArrayList<>();
  private LongStream.Builder fresh = LongStream.builder();
  private int size;
  private boolean hasChanged;

  Probation(Disk disk, Path file) {
    this.disk = disk;
    this.file = file;
    try {
      if (disk.exists(file)) {
        read();
      }
    } catch (IOException e) {
      LOG.warn("{} cannot be read, so what it lists waits again", file, e);
      hasChanged = true;
    }
  }

  /// Notes that this round has found a name unreferenced. The time of a new one begins at [#store].
  public void suspect(String name) {
    long hash = hash(name);
    for (Group group : groups) {
      int index = group.indexOf(hash);
      if (index >= 0) {
        group.found.set(index);
        return;
      }
    }
    if (size < MAX) {
      fresh.add(hash);
      size++;
      hasChanged = true;
    }
  }

  /// Whether a name has been unreferenced since this moment, or for longer.
  public boolean waitsSince(String name, Instant moment) {
    long hash = hash(name);
    return groups.stream()
        .anyMatch(group -> !group.since.isAfter(moment) && group.indexOf(hash) >= 0);
  }

  /// Forgets a name that is referenced, or removed.
  public void forget(String name) {
    long hash = hash(name);
    for (Group group : groups) {
      int index = group.indexOf(hash);
      if (index >= 0) {
        group.waiting.clear(index);
        hasChanged = true;
      }
    }
  }

  /// Forgets the names that this round has not found, and stores the others.
  public void endRound(Instant now) {
    for (Group group : groups) {
      int before = group.waiting.cardinality();
      group.waiting.and(group.found);
      hasChanged |= group.waiting.cardinality() < before;
    }
    store(now);
    groups.replaceAll(group -> new Group(group.since, waitingIn(group).toArray()));
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /// Writes the file if anything has changed. Without names, there is no file.
  public void store(Instant now) {
    Group added = new Group(now, fresh.build().sorted().distinct().toArray());
    added.found.or(added.waiting);
    fresh = LongStream.builder();
    groups.add(added);
    groups.removeIf(group -> group.waiting.isEmpty());
    size = groups.stream().mapToInt(group -> group.waiting.cardinality()).sum();
    try {
      if (hasChanged) {
        write();
        hasChanged = false;
      }
    } catch (IOException e) {
      LOG.warn("{} cannot be written, so what it lists waits again after a restart", file, e);
    }
  }

  private static LongStream waitingIn(Group group) {
    return group.waiting.stream().mapToLong(index -> group.hashes[index]);
  }

  /// The old file goes first: it may list names that have been referenced since.
  private void write() throws IOException {
    Path directory = requireNonNull(file.getParent());
    // Nothing may be written to the mount point of a disk that has been taken away.
    if (!disk.exists(directory.resolveSibling(DeviceIdentity.FILE))) {
      throw new NoSuchFileException(directory.toString());
    }
    disk.createDirectory(directory);
    disk.syncDirectory(requireNonNull(directory.getParent()));
    disk.delete(file);
    if (size > 0) {
      ByteBuffer bytes =
          ByteBuffer.allocate(groups.size() * GROUP_BYTES + size * Long.BYTES + Integer.BYTES);
      for (Group group : groups) {
        bytes.putLong(group.since.toEpochMilli()).putInt(group.waiting.cardinality());
        waitingIn(group).forEach(bytes::putLong);
      }
      try (DiskFile out = disk.create(file)) {
        out.write(bytes.putInt(checksum(bytes)).flip(), 0);
        out.force(true);
      }
    }
    disk.syncDirectory(directory);
  }

  private void read() throws IOException {
    ByteBuffer bytes;
    try (DiskFile in = disk.openForRead(file)) {
      bytes =
          ByteBuffer.allocate(
              Math.clamp(in.size(), Integer.BYTES, MAX * (GROUP_BYTES + Long.BYTES)));
      in.read(bytes, 0);
    }
    int end = bytes.capacity() - Integer.BYTES;
    if (end == 0 || bytes.getInt(end) != checksum(bytes)) {
      throw new IOException("its checksum is wrong");
    }
    for (bytes.rewind(); bytes.position() < end; ) {
      Instant since = Instant.ofEpochMilli(bytes.getLong());
      long[] hashes = new long[bytes.getInt()];
      Arrays.setAll(hashes, index -> bytes.getLong());
      groups.add(new Group(since, hashes));
      size += hashes.length;
    }
  }

  private static int checksum(ByteBuffer file) {
    return Hashing.crc32c()
        .hashBytes(file.duplicate().clear().limit(file.capacity() - Integer.BYTES))
        .asInt();
  }

  private static long hash(String name) {
    return Hashing.sha256().hashString(name, StandardCharsets.UTF_8).asLong();
  }
}
