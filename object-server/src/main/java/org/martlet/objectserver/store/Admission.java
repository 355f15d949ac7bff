package org.martlet.objectserver.store;

import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordHeader;

/// Checks a mutation before it is queued, without looking at the device's data.
public final class Admission {
  static final int MAX_RECORD_BYTES = RecordHeader.MAX_ENVELOPE / 4;

  private Admission() {}

  /// The committer must be able to write every queued mutation, merged with whatever the device
  /// has.
  public static void checkSize(Mutation mutation) {
    int bytes =
        switch (mutation) {
          case Mutation.Put put -> Envelope.sizeOf(put.record());
          case Mutation.Apply apply -> Envelope.sizeOf(apply.record());
          case Mutation.Delete delete -> Envelope.sizeOf(delete.record());
          case Mutation.Post post -> post.metadata().headers().encodedLength();
          case Mutation.SetRegisters set -> set.over(Registers.NONE).encodedLength();
          case Mutation.Attended attended -> {
            attended.event().ifPresent(Admission::checkSize);
            checkSize(attended.change());
            yield 0;
          }
          case Mutation.Forget forget -> 0;
        };
    checkSize(bytes);
  }

  private static void checkSize(ObjectRecord record) {
    checkSize(Envelope.sizeOf(record));
  }

  private static void checkSize(int bytes) {
    if (bytes > MAX_RECORD_BYTES) {
      throw new IllegalArgumentException("name and metadata are too large: " + bytes + " bytes");
    }
  }
}
