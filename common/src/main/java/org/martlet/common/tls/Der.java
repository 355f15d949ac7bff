package org.martlet.common.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;

/// The parts of ASN.1's distinguished encoding that keys and certificates need.
///
/// - Shape: a tag, a length of one or more bytes, the content.
final class Der {
  private static final int INTEGER = 0x02;
  private static final int BITS = 0x03;
  private static final int OCTETS = 0x04;
  private static final int OBJECT = 0x06;
  private static final int SEQUENCE = 0x30;

  private Der() {}

  static byte[] of(int tag, byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream(length + 6);
    out.write(tag);
    if (length < 0x80) {
      out.write(length);
    } else {
      byte[] size = BigInteger.valueOf(length).toByteArray();
      int first = size[0] == 0 ? 1 : 0;
      out.write(0x80 | (size.length - first));
      out.write(size, first, size.length - first);
    }
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }

  /// Elements one after the other, as a part of a sequence.
  static byte[] joined(byte[]... elements) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Arrays.stream(elements).forEach(out::writeBytes);
    return out.toByteArray();
  }

  static byte[] sequence(byte[]... parts) {
    return of(SEQUENCE, parts);
  }

  static byte[] integer(BigInteger value) {
    return of(INTEGER, value.toByteArray());
  }

  static byte[] octets(byte[]... parts) {
    return of(OCTETS, parts);
  }

  /// Whole bytes as a bit string.
  static byte[] bits(byte[] content) {
    return of(BITS, new byte[] {0}, content);
  }

  /// An object identifier: the first two numbers share a byte.
  static byte[] object(int first, int second, int... more) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(first * 40 + second);
    for (int number : more) {
      for (int shift = 28; shift > 0; shift -= 7) {
        if (number >>> shift != 0) {
          out.write(((number >>> shift) & 0x7f) | 0x80);
        }
      }
      out.write(number & 0x7f);
    }
    return of(OBJECT, out.toByteArray());
  }

  /// The first element of a valid sequence.
  static byte[] first(byte[] sequence) {
    int from = contentOf(sequence, 0);
    int content = contentOf(sequence, from);
    return Arrays.copyOfRange(sequence, from, content + lengthAt(sequence, from));
  }

  private static int contentOf(byte[] bytes, int at) {
    int length = Byte.toUnsignedInt(bytes[at + 1]);
    return at + 2 + (length < 0x80 ? 0 : length & 0x7f);
  }

  private static int lengthAt(byte[] bytes, int at) {
    int length = Byte.toUnsignedInt(bytes[at + 1]);
    return length < 0x80
        ? length
        : new BigInteger(1, Arrays.copyOfRange(bytes, at + 2, at + 2 + (length & 0x7f)))
            .intValueExact();
  }
}
