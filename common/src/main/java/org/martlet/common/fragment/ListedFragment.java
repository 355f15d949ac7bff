package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import java.time.Instant;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.CodedBody;

/// What a device's index knows of a fragment. The fields are those of its `CodedBody`.
///
/// @param length of the fragment
public record ListedFragment(
    FragmentName name, Scheme scheme, long length, int recordPolicy, Instant commitBy) {
  static final int BYTES = FragmentName.BYTES + 2 + Long.BYTES + Short.BYTES + Long.BYTES;

  public ListedFragment {
    if (length < 0) {
      throw new IllegalArgumentException("a fragment has the length " + length);
    }
  }

  public static ListedFragment of(ObjectHash hash, CodedBody body, int index) {
    return new ListedFragment(
        new BodyName(hash, body.id()).fragment(index),
        body.scheme(),
        body.fragmentLength(),
        body.recordPolicy(),
        body.commitBy());
  }

  static ListedFragment read(ByteBuffer from) {
    return new ListedFragment(
        FragmentName.read(from),
        new Scheme(from.get(), from.get()),
        from.getLong(),
        Short.toUnsignedInt(from.getShort()),
        Instant.ofEpochMilli(from.getLong()));
  }

  void write(ByteBuffer to) {
    name.write(to);
    to.put((byte) scheme.data()).put((byte) scheme.parity()).putLong(length);
    to.putShort((short) recordPolicy).putLong(commitBy.toEpochMilli());
  }
}
