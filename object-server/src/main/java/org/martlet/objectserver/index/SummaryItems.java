package org.martlet.objectserver.index;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.objectserver.index.ObjectIndex.KeyedEntry;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.Summaries;

/// The items in the summary of a volume: for each record, its key and its entry as the index stores
/// them.
///
/// - Shape: `docs/internals/disk-format.md`, "Summaries".
public final class SummaryItems {
  private SummaryItems() {}

  public static byte[] encode(ObjectKey key, IndexEntry entry) {
    byte[] name = Keys.object(key);
    byte[] value = EntryCodec.encode(entry);
    ByteBuffer to = ByteBuffer.allocate(2 + name.length + value.length);
    return to.put((byte) name.length).put(name).put((byte) value.length).put(value).array();
  }

  /// The entries of a block, in the order of the log.
  ///
  /// @return empty unless all can be read, and their records fill the block's range of the volume
  public static Optional<List<KeyedEntry>> decode(int volume, Summaries.Block block) {
    List<KeyedEntry> entries = new ArrayList<>();
    long end = block.from();
    try {
      for (ByteBuffer from = block.items().duplicate(); from.hasRemaining(); ) {
        ObjectKey key = ObjectKey.read(ByteBuffer.wrap(field(from)));
        IndexEntry entry = EntryCodec.decode(field(from));
        RecordLocation at = entry.record();
        if (at.volume() != volume || at.offset() != end || at.length() <= 0) {
          return Optional.empty();
        }
        end = at.end();
        entries.add(new KeyedEntry(key, entry));
      }
    } catch (BufferUnderflowException | IllegalArgumentException | KeyValueFault unreadable) {
      return Optional.empty();
    }
    return end == block.to() ? Optional.of(entries) : Optional.empty();
  }

  private static byte[] field(ByteBuffer from) {
    byte[] bytes = new byte[Byte.toUnsignedInt(from.get())];
    from.get(bytes);
    return bytes;
  }
}
