package org.martlet.objectserver.store;

import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.protocol.Attributes;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordHeader;

/// Checks a mutation before it is queued, without looking at the device's data.
public final class Admission {
  static final int MAX_RECORD_BYTES = RecordHeader.MAX_ENVELOPE / 4;

  private Admission() {}

  /// The oldest disk format that can store it.
  public static int formatNeeded(Mutation mutation) {
    if (mutation instanceof Mutation.Attended attended && !attended.mirrored().isEmpty()) {
      return DeviceIdentity.SCALE_FORMAT;
    }
    if (needsFormat3(mutation)) {
      return DeviceIdentity.ENCRYPTION_FORMAT;
    }
    return needsFormat2(mutation) ? 2 : DeviceIdentity.FIRST_FORMAT;
  }

  private static boolean needsFormat3(Mutation mutation) {
    return switch (mutation) {
      case Mutation.Put put ->
          FragmentRecords.body(put.record()).isPresent() || needsFormat3(put.record().state());
      case Mutation.Apply apply -> needsFormat3(apply.record().state());
      case Mutation.Post post -> isSealed(post.metadata());
      case Mutation.Attended attended -> needsFormat3(attended.change());
      case Mutation.Delete delete -> false;
      case Mutation.SetRegisters set -> false;
      case Mutation.Forget forget -> false;
    };
  }

  /// Whether it is encrypted, coded, rewritten, or of a storage class. A merge can pair such a body
  /// with plain metadata, and the other way round.
  static boolean needsFormat3(ObjectState state) {
    HeaderMap data = state.data().headers();
    return data.get(Attributes.CRYPTO) != null
        || state.data().isCoded()
        || data.get(Attributes.STORAGE_CLASS) != null
        || data.get(Attributes.CONTENT_ETAG) != null
        || isSealed(state.metadata())
        || state.metadata().generation() > 0;
  }

  private static boolean isSealed(Metadata metadata) {
    return metadata.headers().get(Attributes.CRYPTO_META) != null;
  }

  private static boolean needsFormat2(Mutation mutation) {
    boolean state =
        switch (mutation) {
          case Mutation.Put put ->
              put.body() instanceof FragmentedBody || needsFormat2(put.record().state());
          case Mutation.Apply apply -> needsFormat2(apply.record().state());
          case Mutation.Delete delete -> needsFormat2(delete.record().state());
          case Mutation.Post post -> false;
          case Mutation.SetRegisters set -> true;
          case Mutation.Attended attended ->
              attended.event().isPresent() || needsFormat2(attended.change());
          case Mutation.Forget forget -> false;
        };
    return state || !mutation.key().isOwn();
  }

  /// Also true if the index would need an entry that an older program does not understand.
  private static boolean needsFormat2(ObjectState state) {
    return Envelope.needsFormat2(state)
        || state.data().headers().get(Attributes.QUEUE_IF_REPLACED) != null;
  }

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
