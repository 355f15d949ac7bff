package org.martlet.objectserver.volume;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CodedBody;
import org.martlet.objectserver.state.ContentType;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;

/// The part of a record after the header: name, state, body, due listing updates.
///
/// - Shape: little-endian except for the ETag; `docs/internals/disk-format.md`, "Envelope".
///
/// @param body null if it is in this record itself
/// @param bodyCrc CRC-32C of the whole body
/// @param due bit n: a listing update to target n is due
public record Envelope(ObjectRecord record, @Nullable BodyLocation body, int bodyCrc, long due) {
  private static final byte VERSION = 1;

  /// The version if the envelope has anything that format 1 does not know.
  private static final byte VERSION_2 = 2;

  private static final int DELETED = 1;
  private static final int MARKER = 2;
  private static final int FIXED_BYTES =
      2 + 7 * Long.BYTES + Etag.BYTES + Integer.BYTES + Long.BYTES;
  private static final int MAX_LOCATION_BYTES = 1 + 4 + 8 + 4 + 4;

  /// The encoding of the body's place.
  private static final class Place {
    static final byte NONE = 0;
    static final byte HERE = 1;
    static final byte RECORD = 2;
    static final byte BLOB = 3;
    static final byte FRAGMENTS = 4;
  }

  /// @throws IllegalArgumentException if the envelope would be larger than
  ///     [RecordHeader#MAX_ENVELOPE]
  public ByteBuffer encode() {
    ObjectState state = record.state();
    byte[] path = record.path().toString().getBytes(StandardCharsets.UTF_8);
    byte[] type = state.contentType().value().getBytes(StandardCharsets.UTF_8);
    int length = sizeOf(path.length, type.length, state);
    if (length > RecordHeader.MAX_ENVELOPE) {
      throw new IllegalArgumentException("name and metadata are too large: " + length + " bytes");
    }
    ByteBuffer to = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    boolean marker = state.data().isMarker();
    to.put(needsFormat2() ? VERSION_2 : VERSION);
    to.put((byte) ((state.data().deleted() ? DELETED : 0) | (marker ? MARKER : 0)));
    write(to, state.data().timestamp());
    (marker ? Etag.NONE : state.data().etag()).write(to.order(ByteOrder.BIG_ENDIAN));
    to.order(ByteOrder.LITTLE_ENDIAN).putLong(state.data().size());
    write(to, state.contentType().timestamp());
    write(to, state.metadata().timestamp());
    to.putInt(bodyCrc).putLong(due);
    writeBody(to);
    to.putInt(path.length).put(path).putInt(type.length).put(type);
    state.data().headers().write(to);
    state.metadata().headers().write(to);
    if (!state.registers().isEmpty()) {
      state.registers().write(to);
    }
    return to.flip();
  }

  /// Whether a reader of format 1 would think that it is damaged.
  private boolean needsFormat2() {
    return !record.state().registers().isEmpty()
        || record.state().data().isMarker()
        || body instanceof BodyLocation.InFragments;
  }

  private static int sizeOf(int pathBytes, int typeBytes, ObjectState state) {
    return FIXED_BYTES
        + MAX_LOCATION_BYTES
        + 2 * Integer.BYTES
        + pathBytes
        + typeBytes
        + state.data().headers().encodedLength()
        + state.metadata().headers().encodedLength()
        + (state.registers().isEmpty() ? 0 : state.registers().encodedLength());
  }

  /// The most bytes that a record's envelope can need: three for each character of its texts.
  public static int sizeOf(ObjectRecord record) {
    int path = 3 * record.path().toString().length();
    int type = 3 * record.state().contentType().value().length();
    return sizeOf(path, type, record.state());
  }

  private static void write(ByteBuffer to, Timestamp timestamp) {
    to.putLong(timestamp.ticks()).putLong(timestamp.offset());
  }

  private void writeBody(ByteBuffer to) {
    switch (body) {
      case null -> to.put(Place.HERE);
      case BodyLocation.None none -> to.put(Place.NONE);
      case BodyLocation.InRecord other -> {
        RecordLocation at = other.at();
        to.put(Place.RECORD).putInt(at.volume()).putLong(at.offset());
        to.putInt(at.length()).putInt(at.headLength());
      }
      case BodyLocation.InBlob blob -> to.put(Place.BLOB).putLong(blob.id());
      case BodyLocation.InFragments fragments -> to.put(Place.FRAGMENTS);
    }
  }

  /// Reads an envelope after its checksum was verified. It may come from another device, so it is
  /// checked like all data from outside.
  ///
  /// @throws MalformedRecord if it is invalid in spite of its checksum
  public static Envelope decode(ObjectKey key, ByteBuffer bytes) throws MalformedRecord {
    try {
      return read(key, bytes.slice().order(ByteOrder.LITTLE_ENDIAN));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new MalformedRecord("envelope of " + key.hash() + " cannot be read", e);
    }
  }

  /// Reads an envelope in which one bit may be wrong; empty if more are.
  static Optional<Envelope> corrected(ObjectKey key, ByteBuffer bytes, int checksum) {
    try {
      Optional<ByteBuffer> sound = SingleBitErrors.corrected(bytes, checksum);
      return sound.isPresent() ? Optional.of(decode(key, sound.get())) : Optional.empty();
    } catch (MalformedRecord e) {
      return Optional.empty();
    }
  }

  /// The data clock of a damaged envelope, if another of its three clocks is equal to it.
  static Optional<Timestamp> confirmedDataClock(ByteBuffer bytes) {
    try {
      ByteBuffer data = bytes.slice(2, 16).order(ByteOrder.LITTLE_ENDIAN);
      return data.equals(bytes.slice(42, 16)) || data.equals(bytes.slice(58, 16))
          ? Optional.of(timestamp(data)).filter(clock -> clock.ticks() > 0)
          : Optional.empty();
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Envelope read(ObjectKey key, ByteBuffer from) throws MalformedRecord {
    byte version = from.get();
    if (version != VERSION && version != VERSION_2) {
      throw new MalformedRecord("envelope of " + key.hash() + " has version " + version, null);
    }
    int flags = from.get();
    boolean deleted = (flags & DELETED) != 0;
    boolean marker = version == VERSION_2 && deleted && (flags & MARKER) != 0;
    Timestamp data = timestamp(from);
    Etag stated = Etag.read(from.order(ByteOrder.BIG_ENDIAN));
    Etag etag = marker ? Etag.MARKER : stated;
    long size = from.order(ByteOrder.LITTLE_ENDIAN).getLong();
    Timestamp typeClock = timestamp(from);
    Timestamp metadataClock = timestamp(from);
    int bodyCrc = from.getInt();
    long due = from.getLong();
    BodyLocation body = readBody(from, version);
    ObjectPath path = path(text(from));
    String type = text(from);
    HeaderMap dataHeaders = HeaderMap.read(from);
    Metadata metadata = new Metadata(metadataClock, HeaderMap.read(from));
    Registers registers =
        version == VERSION_2 && from.hasRemaining() ? Registers.read(from) : Registers.NONE;
    ObjectState state =
        new ObjectState(
            new DataVersion(data, deleted, etag, size, dataHeaders),
            new ContentType(typeClock, type),
            metadata,
            registers);
    return new Envelope(new ObjectRecord(key, path, state), body, bodyCrc, due);
  }

  private static Timestamp timestamp(ByteBuffer from) {
    return new Timestamp(from.getLong(), from.getLong());
  }

  private static @Nullable BodyLocation readBody(ByteBuffer from, byte version) {
    byte place = from.get();
    if (place == Place.FRAGMENTS && version == VERSION_2) {
      return BodyLocation.IN_FRAGMENTS;
    }
    return switch (place) {
      case Place.NONE -> BodyLocation.NONE;
      case Place.HERE -> null;
      case Place.RECORD ->
          new BodyLocation.InRecord(
              new RecordLocation(from.getInt(), from.getLong(), from.getInt(), from.getInt()));
      case Place.BLOB -> new BodyLocation.InBlob(from.getLong());
      default -> throw new IllegalArgumentException("unknown place of a body: " + place);
    };
  }

  private static ObjectPath path(String text) {
    int container = text.indexOf('/', 1);
    int object = text.indexOf('/', container + 1);
    if (container < 0 || object < 0 || text.charAt(0) != '/') {
      throw new IllegalArgumentException("not an object's path");
    }
    return ObjectPath.object(
        text.substring(1, container),
        text.substring(container + 1, object),
        text.substring(object + 1));
  }

  private static String text(ByteBuffer from) {
    int length = from.getInt();
    if (length < 0 || length > from.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    from.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /// The place of the body, for the record at this location.
  public BodyLocation bodyOf(RecordLocation self) {
    if (body instanceof BodyLocation.InFragments) {
      return new BodyLocation.InFragments(
          record.state().data().coded().map(CodedBody::id).orElse(null));
    }
    return body == null ? new BodyLocation.InRecord(self) : body;
  }
}
