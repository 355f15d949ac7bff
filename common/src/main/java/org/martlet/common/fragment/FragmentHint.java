package org.martlet.common.fragment;

import java.nio.ByteBuffer;

/// Says that a fragment needs a repair soon. A pass would find it, too.
///
/// @param policy the body policy
public record FragmentHint(int policy, FragmentName name, Reason reason) {
  static final int BYTES = Short.BYTES + FragmentName.BYTES + 1;

  /// On the wire by its position.
  public enum Reason {
    /// Its primary did not get it, or does not have it.
    MISSED,
    /// The device stores it, but is not its primary.
    HANDOFF,
    /// It was damaged on the device, and is gone.
    DAMAGED
  }

  static FragmentHint read(ByteBuffer from) {
    return new FragmentHint(
        Short.toUnsignedInt(from.getShort()),
        FragmentName.read(from),
        FragmentLists.read(Reason.values(), from));
  }

  void write(ByteBuffer to) {
    name.write(to.putShort((short) policy));
    FragmentLists.write(reason, to);
  }
}
