package org.martlet.storageservice.checksum;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/// CRC-64/NVME, which the JDK lacks.
///
/// - Shape: polynomial 0xad93d23594c93659, all bits set at the start and inverted at the end, bits
///   and result reflected; `123456789` gives 0xae8b14860a799888.
/// - Source: NVM Command Set Specification 1.0, "64b CRC Polynomial".
final class Crc64Nvme implements Checksum {
  /// The polynomial, its highest power in the lowest bit.
  static final long POLYNOMIAL = 0x9a6c9329ac4bc9b5L;

  /// Bytes that are processed at once, each with a table of its own.
  private static final int SLICES = 16;

  private static final long[] TABLES = tables();

  /// After so many bytes, a [Crc64Fold] is worth its memory and its last step.
  private static final int FOLDED_FROM = 64 << 10;

  private long state = -1;
  private long length;
  private @Nullable Crc64Fold fold;

  /// The bytes of a word that the fold has not got yet.
  private final ByteBuffer begun = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);

  /// Table `n` gives the effect of a byte that `n` zero bytes follow.
  private static long[] tables() {
    long[] tables = new long[SLICES * 256];
    for (int i = 0; i < 256; i++) {
      long crc = i;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
      }
      tables[i] = crc;
    }
    for (int i = 256; i < tables.length; i++) {
      long before = tables[i - 256];
      tables[i] = (before >>> 8) ^ tables[(int) before & 0xff];
    }
    return tables;
  }

  @Override
  public void update(int b) {
    update(ByteBuffer.wrap(new byte[] {(byte) b}));
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    update(ByteBuffer.wrap(bytes, offset, length));
  }

  @Override
  public void update(ByteBuffer bytes) {
    ByteBuffer view = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    length += view.remaining();
    if (fold == null && length >= FOLDED_FROM && view.remaining() >= Long.BYTES) {
      fold = new Crc64Fold(state);
    }
    if (fold == null) {
      state = byTables(state, view);
    } else {
      feed(fold, view);
    }
    bytes.position(bytes.limit());
  }

  private void feed(Crc64Fold to, ByteBuffer view) {
    while (view.hasRemaining()) {
      if (begun.position() == 0 && view.remaining() >= Long.BYTES) {
        to.add(view.asLongBuffer());
        view.position(view.limit() - view.remaining() % Long.BYTES);
      } else if (!begun.put(view.get()).hasRemaining()) {
        to.add(begun.clear().asLongBuffer());
      }
    }
  }

  /// @param view little-endian
  private static long byTables(long state, ByteBuffer view) {
    int at = view.position();
    int end = view.limit();
    long[] table = TABLES;
    long crc = state;
    for (; at <= end - SLICES; at += SLICES) {
      long first = crc ^ view.getLong(at);
      crc = sliced(table, 8, first) ^ sliced(table, 0, view.getLong(at + 8));
    }
    for (; at < end; at++) {
      crc = (crc >>> 8) ^ table[((int) crc ^ view.get(at)) & 0xff];
    }
    return crc;
  }

  /// The effect of eight bytes.
  ///
  /// @param behind how many further bytes follow them
  private static long sliced(long[] table, int behind, long word) {
    int low = (int) word;
    int high = (int) (word >>> 32);
    int at = behind << 8;
    return table[at + 1792 + (low & 0xff)]
        ^ table[at + 1536 + ((low >>> 8) & 0xff)]
        ^ table[at + 1280 + ((low >>> 16) & 0xff)]
        ^ table[at + 1024 + (low >>> 24)]
        ^ table[at + 768 + (high & 0xff)]
        ^ table[at + 512 + ((high >>> 8) & 0xff)]
        ^ table[at + 256 + ((high >>> 16) & 0xff)]
        ^ table[at + (high >>> 24)];
  }

  @Override
  public long getValue() {
    if (fold == null) {
      return ~state;
    }
    long crc = 0;
    for (long word : fold.rest()) {
      crc = sliced(TABLES, 0, crc ^ word);
    }
    return ~byTables(crc, begun.duplicate().flip());
  }

  @Override
  public void reset() {
    state = -1;
    length = 0;
    fold = null;
    begun.clear();
  }
}
