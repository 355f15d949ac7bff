package org.martlet.control.cluster;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import com.google.common.math.IntMath;
import java.nio.BufferOverflowException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Delta encoding: a text as ranges of an earlier one, and the bytes between them. Like rsync, it
/// finds the earlier text's blocks by a rolling hash.
///
/// - Shape: `docs/internals/protocol/layout.md`, "Deltas".
final class Delta {
  /// Longer than what two devices of a ring have in common, so that one does not pass for the next.
  private static final int BLOCK = 256;

  private static final int FACTOR = 0x01000193;
  private static final int FACTOR_OF_FIRST = IntMath.pow(FACTOR, BLOCK - 1);
  private static final int DIGEST_BYTES = 32;

  private Delta() {}

  static byte[] between(byte[] base, byte[] text) {
    Map<Integer, Integer> blocks = new HashMap<>();
    for (int at = 0; at + BLOCK <= base.length; at += BLOCK) {
      blocks.putIfAbsent(hash(base, at), at);
    }
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    out.writeInt(text.length);
    out.write(digest(text));
    for (Match last = new Match(0, 0, 0); last.end() < text.length; ) {
      Match next = next(base, blocks, text, last);
      out.writeInt(next.at - last.end());
      out.write(text, last.end(), next.at - last.end());
      out.writeInt(next.inBase);
      out.writeInt(next.length);
      last = next;
    }
    return out.toByteArray();
  }

  /// A range of the text that the base has, too.
  private record Match(int at, int inBase, int length) {
    static Match of(byte[] base, int inBase, byte[] text, int at) {
      int from = Math.min(inBase, base.length);
      int same = Arrays.mismatch(base, from, base.length, text, at, text.length);
      return new Match(at, from, same < 0 ? text.length - at : same);
    }

    int end() {
      return at + length;
    }
  }

  /// Most changes replace some bytes and move none, so it first looks where the last match goes on.
  ///
  /// @return an empty one at the end if there is none
  private static Match next(byte[] base, Map<Integer, Integer> blocks, byte[] text, Match last) {
    int hash = 0;
    for (int at = last.end(); at + BLOCK <= text.length; at++) {
      hash =
          at == last.end()
              ? hash(text, at)
              : (hash - text[at - 1] * FACTOR_OF_FIRST) * FACTOR + text[at + BLOCK - 1];
      Match match = Match.of(base, last.inBase + at - last.at, text, at);
      if (match.length < BLOCK) {
        match = Match.of(base, blocks.getOrDefault(hash, base.length), text, at);
      }
      if (match.length >= BLOCK) {
        return match;
      }
    }
    return new Match(text.length, 0, 0);
  }

  private static int hash(byte[] bytes, int from) {
    int hash = 0;
    for (int at = from; at < from + BLOCK; at++) {
      hash = hash * FACTOR + bytes[at];
    }
    return hash;
  }

  /// @param limit of the text's bytes
  /// @throws IllegalArgumentException if the delta is damaged, or was made from another base
  static byte[] apply(byte[] base, byte[] delta, int limit) {
    try {
      ByteBuffer in = ByteBuffer.wrap(delta);
      int length = in.getInt();
      if (length < 0 || length > limit) {
        throw new IllegalArgumentException("the delta gives more than " + limit + " bytes");
      }
      byte[] expected = new byte[DIGEST_BYTES];
      in.get(expected);
      ByteBuffer text = ByteBuffer.allocate(length);
      while (in.hasRemaining()) {
        int own = in.getInt();
        text.put(delta, in.position(), own);
        in.position(in.position() + own);
        text.put(base, in.getInt(), in.getInt());
      }
      if (Arrays.equals(digest(text.array()), expected)) {
        return text.array();
      }
      throw new IllegalArgumentException("the delta was made from another copy");
    } catch (BufferUnderflowException | BufferOverflowException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the delta does not fit this copy", e);
    }
  }

  private static byte[] digest(byte[] text) {
    return Hashing.sha256().hashBytes(text).asBytes();
  }
}
