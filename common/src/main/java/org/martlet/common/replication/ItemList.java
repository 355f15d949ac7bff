package org.martlet.common.replication;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The form of lists between servers: a type, a count, and items of equal size.
///
/// - Shape: three letters, u8 version (1 unless stated otherwise), u32 count, the items;
///   big-endian.
public final class ItemList<T> {
  static final int HEAD_BYTES = 8;
  private static final int FIRST_VERSION = 1;

  /// Writes one item.
  public interface Writer<T> {
    void write(T item, ByteBuffer to);
  }

  /// Reads one item; throws an [IllegalArgumentException] if it is invalid.
  public interface Reader<T> {
    T read(ByteBuffer from);
  }

  private final byte[] letters;
  private final int version;
  private final int itemBytes;
  private final Writer<T> writer;
  private final Reader<T> reader;

  /// @param letters three, which distinguish this list from others
  public ItemList(String letters, int itemBytes, Writer<T> writer, Reader<T> reader) {
    this(letters, FIRST_VERSION, itemBytes, writer, reader);
  }

  ItemList(String letters, int version, int itemBytes, Writer<T> writer, Reader<T> reader) {
    this.letters = letters.getBytes(StandardCharsets.US_ASCII);
    this.version = version;
    this.itemBytes = itemBytes;
    this.writer = writer;
    this.reader = reader;
  }

  /// The size of a list with this many items.
  public long bytes(int items) {
    return HEAD_BYTES + (long) items * itemBytes;
  }

  public byte[] encode(List<T> items) {
    ByteBuffer to = ByteBuffer.allocate(Math.toIntExact(bytes(items.size())));
    to.put(letters).put((byte) version).putInt(items.size());
    items.forEach(item -> writer.write(item, to));
    return to.array();
  }

  /// Whether the bytes state this version. Other mistakes show when they are read.
  boolean isOfVersion(byte[] bytes) {
    return bytes.length > letters.length && bytes[letters.length] == version;
  }

  /// @throws IllegalArgumentException with a message for the sender, if this is not a valid list,
  ///     or has more items than the limit
  public List<T> decode(byte[] bytes, int limit) {
    String name = new String(letters, StandardCharsets.US_ASCII);
    ByteBuffer from = ByteBuffer.wrap(bytes);
    if (bytes.length < HEAD_BYTES) {
      throw new IllegalArgumentException("a list " + name + " of " + bytes.length + " bytes");
    }
    for (byte letter : letters) {
      if (from.get() != letter) {
        throw new IllegalArgumentException("this is no list " + name);
      }
    }
    byte stated = from.get();
    if (stated != version) {
      throw new IllegalArgumentException("a list " + name + " of version " + stated);
    }
    int count = from.getInt();
    if (count < 0 || count > limit || bytes.length != bytes(count)) {
      throw new IllegalArgumentException(
          "a list "
              + name
              + " says it has "
              + Integer.toUnsignedString(count)
              + " items in "
              + bytes.length
              + " bytes; at most "
              + limit
              + " are taken");
    }
    return items(from, count);
  }

  private List<T> items(ByteBuffer from, int count) {
    List<T> items = new ArrayList<>(count);
    try {
      for (int i = 0; i < count; i++) {
        items.add(reader.read(from));
      }
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("an item is cut short", e);
    }
    return items;
  }
}
