package org.martlet.keymanager;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/// An item of KMIP's encoding. A structure is parsed only as far as it is asked, without recursion.
///
/// - Shape: a tag of 3 bytes, a type of 1, a length of 4, and the value, padded to a multiple of 8;
///   big-endian (KMIP 1.2, section 9.1).
/// - Errors: a [ProtocolException] for whatever is malformed or missing.
final class Ttlv {
  private static final int MAX_BYTES = 64 * 1024;
  private static final int HEAD = 8;
  private static final int STRUCTURE = 1;
  private static final int INTEGER = 2;
  private static final int ENUMERATION = 5;
  private static final int TEXT = 7;
  private static final int BYTES = 8;

  private final KmipTag tag;
  private final int type;
  private final byte[] value;

  private Ttlv(KmipTag tag, int type, byte[] value) {
    this.tag = tag;
    this.type = type;
    this.value = value;
  }

  static Ttlv structure(KmipTag tag, Ttlv... items) {
    return new Ttlv(
        tag,
        STRUCTURE,
        Bytes.concat(Arrays.stream(items).map(Ttlv::encoded).toArray(byte[][]::new)));
  }

  static Ttlv integer(KmipTag tag, int value) {
    return new Ttlv(tag, INTEGER, Ints.toByteArray(value));
  }

  static Ttlv enumeration(KmipTag tag, int value) {
    return new Ttlv(tag, ENUMERATION, Ints.toByteArray(value));
  }

  static Ttlv text(KmipTag tag, String value) {
    return new Ttlv(tag, TEXT, value.getBytes(UTF_8));
  }

  static Ttlv bytes(KmipTag tag, byte[] value) {
    return new Ttlv(tag, BYTES, value);
  }

  byte[] encoded() {
    return ByteBuffer.allocate(HEAD + (int) padded(value.length))
        .putInt(tag.code << 8 | type)
        .putInt(value.length)
        .put(value)
        .array();
  }

  /// Reads one message, which must be a structure with this tag.
  static Ttlv read(InputStream stream, KmipTag tag) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    if (in.readInt() != (tag.code << 8 | STRUCTURE)) {
      throw new ProtocolException("it does not speak KMIP");
    }
    int length = in.readInt();
    if (length < 0 || length > MAX_BYTES) {
      throw new ProtocolException("its message is larger than 64 KiB");
    }
    byte[] value = new byte[length];
    in.readFully(value);
    return new Ttlv(tag, STRUCTURE, value);
  }

  /// The first item of this structure with the tag.
  Optional<Ttlv> find(KmipTag wanted) throws IOException {
    ByteBuffer items = ByteBuffer.wrap(valueOf(STRUCTURE));
    while (items.hasRemaining()) {
      require(items.remaining() >= HEAD);
      int tagAndType = items.getInt();
      int length = items.getInt();
      require(length >= 0 && padded(length) <= items.remaining());
      int at = items.position();
      if (tagAndType >>> 8 == wanted.code) {
        return Optional.of(
            new Ttlv(wanted, tagAndType & 0xff, Arrays.copyOfRange(value, at, at + length)));
      }
      items.position(at + (int) padded(length));
    }
    return Optional.empty();
  }

  Ttlv get(KmipTag wanted) throws IOException {
    return find(wanted)
        .orElseThrow(() -> new ProtocolException("its " + tag + " has no " + wanted));
  }

  int asEnumeration() throws IOException {
    require(value.length == Integer.BYTES);
    return Ints.fromByteArray(valueOf(ENUMERATION));
  }

  String asText() throws IOException {
    return new String(valueOf(TEXT), UTF_8);
  }

  byte[] asBytes() throws IOException {
    return valueOf(BYTES);
  }

  private byte[] valueOf(int expectedType) throws IOException {
    require(type == expectedType);
    return value;
  }

  private void require(boolean isWellFormed) throws IOException {
    if (!isWellFormed) {
      throw new ProtocolException("its " + tag + " is malformed");
    }
  }

  private static long padded(long length) {
    return (length + 7) & ~7L;
  }
}
