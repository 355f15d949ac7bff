package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;

/// The head before each fragment of a page. The fragment's bytes follow it.
///
/// - Shape, big-endian: the [FragmentName], u32 bytes of the owner's path, u16 bytes of the
///   description; then both in UTF-8. The description gives the fragment's length.
public record FragmentFrame(FragmentName name, Described described) {
  /// Longer fragments travel alone, as streams.
  public static final int MAX_FRAGMENT = 2 << 20;

  /// The most bytes of a page, with its heads.
  public static final int MAX_PAGE = 8 << 20;

  static final int FIXED_BYTES = FragmentName.BYTES + Integer.BYTES + Short.BYTES;
  private static final int MAX_OWNER = 64 << 10;

  /// A frame in memory.
  ///
  /// @param bytes of the fragment; nobody changes them
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Whole(FragmentFrame frame, byte[] bytes) {}

  public FragmentFrame {
    CodedBody body = described.body();
    if (!body.id().equals(name.body().id()) || !body.hasIndex(name.index())) {
      throw new IllegalArgumentException("fragment " + name + " has another body's description");
    }
    if (body.fragmentLength() > MAX_FRAGMENT) {
      throw new IllegalArgumentException("fragment " + name + " is too long for a page");
    }
  }

  /// Of the fragment.
  public int length() {
    return (int) described.body().fragmentLength();
  }

  public byte[] head() {
    byte[] owner = described.owner().toString().getBytes(StandardCharsets.UTF_8);
    byte[] description = described.body().text().getBytes(StandardCharsets.UTF_8);
    ByteBuffer to = ByteBuffer.allocate(FIXED_BYTES + owner.length + description.length);
    name.write(to);
    return to.putInt(owner.length)
        .putShort((short) description.length)
        .put(owner)
        .put(description)
        .array();
  }

  /// The size of a head whose [#FIXED_BYTES] are at the start of the buffer.
  static int headBytes(ByteBuffer fixed) {
    int owner = fixed.getInt(FragmentName.BYTES);
    int description = fixed.getShort(FragmentName.BYTES + Integer.BYTES);
    if (owner < 1 || owner > MAX_OWNER || description < 1 || description > CodedBody.MAX_TEXT) {
      throw new IllegalArgumentException(
          "a frame has an owner of " + owner + " bytes, and a description of " + description);
    }
    return FIXED_BYTES + owner + description;
  }

  /// @param head has [#headBytes]
  static FragmentFrame read(ByteBuffer head) {
    FragmentName name = FragmentName.read(head);
    int owner = head.getInt();
    int description = head.getShort();
    return new FragmentFrame(
        name,
        new Described(
            ObjectPath.parseObject(text(head, owner)), CodedBody.parse(text(head, description))));
  }

  private static String text(ByteBuffer from, int length) {
    byte[] bytes = new byte[length];
    from.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
