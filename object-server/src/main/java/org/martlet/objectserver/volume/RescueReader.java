package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.objectserver.state.ObjectKey;

/// Reads what is left of log entries and bodies, in their places or in `quarantine/`. It needs no
/// salt, because a volume may be gone while copies of its entries are left. It corrects one flipped
/// bit in an envelope.
///
/// - Threads: one; blocks.
public final class RescueReader {
  private static final Pattern COPY =
      Pattern.compile("log-([0-9a-f]{8})-([0-9a-f]{16})|([0-9a-f]{8})\\.vol");

  private final Disk disk;
  private final VolumeDirectory volumes;
  private final BlobFiles blobs;
  private final Map<RecordLocation, Place> copies = new HashMap<>();
  private final List<Copy> quarantined = new ArrayList<>();

  /// An entry in quarantine. Its header is not verified.
  ///
  /// @param at where it was in the log
  public record Copy(RecordHeader header, RecordLocation at) {}

  private record Place(Path file, long offset) {}

  /// Reads the headers of all entries in quarantine.
  public RescueReader(Disk disk, VolumeDirectory volumes, BlobFiles blobs) throws IOException {
    this.disk = disk;
    this.volumes = volumes;
    this.blobs = blobs;
    for (String name : blobs.quarantinedNames()) {
      Matcher copy = COPY.matcher(name);
      Path file = blobs.quarantine().resolve(name);
      if (copy.matches() && copy.group(1) != null) {
        long from = HexFormat.fromHexDigitsToLong(copy.group(2));
        walk(new Place(file, 0), HexFormat.fromHexDigits(copy.group(1)), from);
      } else if (copy.matches()) {
        walk(new Place(file, VolumeInfo.FIRST_RECORD), HexFormat.fromHexDigits(copy.group(3)), 0);
      }
    }
  }

  /// @param base the offset in the volume at which the file begins
  private void walk(Place first, int volume, long base) throws IOException {
    try (DiskFile file = disk.openForRead(first.file)) {
      for (long offset = first.offset; ; ) {
        RecordHeader header =
            RecordHeader.unverified(RescuedBody.read(file, offset, RecordHeader.MAX_BYTES));
        if (header == null) {
          return;
        }
        RecordLocation at = header.at(volume, base + offset);
        copies.put(at, new Place(first.file, offset));
        quarantined.add(new Copy(header, at));
        offset += header.length();
      }
    } catch (NoSuchFileException removed) {
      // It has no entries.
    }
  }

  public List<Copy> quarantined() {
    return List.copyOf(quarantined);
  }

  /// Empty if it is missing, or damaged in more than one bit.
  public Optional<Envelope> envelope(ObjectKey key, RecordLocation at) throws IOException {
    Place place = find(key, at).orElse(null);
    if (place == null) {
      return Optional.empty();
    }
    try (DiskFile file = disk.openForRead(place.file)) {
      ByteBuffer head = RescuedBody.read(file, place.offset, at.headLength());
      int from = RecordHeader.bytesFor(key);
      return Envelope.corrected(
          key, head.slice(from, at.headLength() - from), RecordHeader.envelopeCrcIn(head));
    }
  }

  /// Empty if it has no bytes on this device.
  ///
  /// @param crc32c of the whole body, if its envelope can be read
  public Optional<BlockReader> body(ObjectKey key, BodyLocation body, long size, OptionalInt crc32c)
      throws IOException {
    if (body instanceof BodyLocation.InRecord(RecordLocation at)) {
      Place place = find(key, at).orElse(null);
      return place == null
          ? Optional.empty()
          : Optional.of(
              new RescuedBody(
                  disk.openForRead(place.file),
                  place.offset + at.headLength(),
                  size,
                  crc32c,
                  true));
    }
    if (body instanceof BodyLocation.InBlob(long id)) {
      for (Path path : List.of(blobs.path(id), blobs.quarantined(id))) {
        try (DiskFile file = disk.openForRead(path)) {
          boolean isThisBody = BlobFooter.names(file, id, size, crc32c);
          return Optional.of(new RescuedBody(disk.openForRead(path), 0, size, crc32c, isThisBody));
        } catch (NoSuchFileException missing) {
          // The next place may have it.
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Place> find(ObjectKey key, RecordLocation at) throws IOException {
    List<Place> places = new ArrayList<>();
    Optional.ofNullable(copies.get(at)).ifPresent(places::add);
    places.add(new Place(volumes.path(at.volume()), at.offset()));
    // A copy may be of a volume that was cut short, and that has come back whole.
    for (Place place : places.reversed()) {
      try (DiskFile file = disk.openForRead(place.file)) {
        if (RecordHeader.resembles(RescuedBody.read(file, place.offset, RecordHeader.BYTES), key)) {
          return Optional.of(place);
        }
      } catch (NoSuchFileException missing) {
        // The next place may have it.
      }
    }
    return Optional.empty();
  }
}
