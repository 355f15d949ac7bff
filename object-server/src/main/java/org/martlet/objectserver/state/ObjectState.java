package org.martlet.objectserver.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.martlet.common.model.Timestamp;

/// The state on which the replicas of an object must come to agree. It has three registers. Each
/// has its own clock, and keeps the largest value that it ever got. There are also the registers of
/// the body.
///
/// A PUT and a DELETE set all three. A POST sets the metadata, and the content type if the request
/// has one. A tombstone keeps metadata and content type, so that they count if they are newer than
/// a late PUT.
///
/// @param registers of this body: another body begins without them
public record ObjectState(
    DataVersion data, ContentType contentType, Metadata metadata, Registers registers) {
  public ObjectState {
    if (data.deleted() && !registers.isEmpty()) {
      throw new IllegalArgumentException("a tombstone has no registers");
    }
  }

  public ObjectState(DataVersion data, ContentType contentType, Metadata metadata) {
    this(data, contentType, metadata, Registers.NONE);
  }

  /// The state after a single PUT.
  ///
  /// @param dataHeaders the headers that stay with the body after a POST
  /// @param metadata the headers that a POST replaces
  public static ObjectState put(
      Timestamp timestamp,
      Etag etag,
      long size,
      HeaderMap dataHeaders,
      String contentType,
      HeaderMap metadata) {
    return new ObjectState(
        new DataVersion(timestamp, false, etag, size, dataHeaders),
        new ContentType(timestamp, contentType),
        new Metadata(timestamp, metadata));
  }

  /// The state after a single DELETE.
  public static ObjectState tombstone(Timestamp timestamp) {
    return deleted(DataVersion.tombstone(timestamp), HeaderMap.EMPTY);
  }

  /// The state after a single DELETE if versions are kept.
  public static ObjectState marker(Timestamp timestamp) {
    return marker(timestamp, HeaderMap.EMPTY);
  }

  /// The same for an imported marker, which keeps its old id as metadata.
  public static ObjectState marker(Timestamp timestamp, HeaderMap metadata) {
    return deleted(DataVersion.marker(timestamp), metadata);
  }

  private static ObjectState deleted(DataVersion data, HeaderMap metadata) {
    return new ObjectState(
        data, new ContentType(data.timestamp(), ""), new Metadata(data.timestamp(), metadata));
  }

  public ObjectState with(Registers others) {
    return new ObjectState(data, contentType, metadata, others);
  }

  /// Merges two states of one object: commutative, associative, idempotent.
  ///
  /// @return this or the other itself, if the result is equal to it
  public ObjectState merge(ObjectState other) {
    int order = data.compareTo(other.data);
    boolean ourData = order >= 0;
    boolean ourType = contentType.compareTo(other.contentType) >= 0;
    boolean ourMetadata = metadata.compareTo(other.metadata) >= 0;
    Registers ofBody =
        order == 0
            ? registers.merge(other.registers)
            : order > 0 ? registersOver(other) : other.registersOver(this);
    if (ourData && ourType && ourMetadata && ofBody.equals(registers)) {
      return this;
    }
    ObjectState merged =
        new ObjectState(
            ourData ? data : other.data,
            ourType ? contentType : other.contentType,
            ourMetadata ? metadata : other.metadata,
            ofBody);
    return merged.equals(other) ? other : merged;
  }

  /// The registers after this body has won. A change of registers names its body by the clock, so
  /// it holds for all [Forms] of it.
  private Registers registersOver(ObjectState loser) {
    return isLive() && data.timestamp().equals(loser.data.timestamp())
        ? registers.merge(loser.registers.changedSince(data.timestamp()))
        : registers;
  }

  /// Whether there is a body for clients. Does not check the expiry.
  public boolean isLive() {
    return !data.deleted();
  }

  /// Whether there is a body that is not removed. Does not check the expiry.
  public boolean isShown() {
    return isLive() && !registers.isRemoved();
  }

  /// Seconds since the epoch at which the object expires; 0 for never, and for a tombstone.
  public long deleteAt() {
    long expires = isLive() ? metadata.deleteAt() : 0;
    long removed = registers.removedAt();
    return expires == 0 || removed == 0 ? Math.max(expires, removed) : Math.min(expires, removed);
  }

  /// When the expirer has work with the object: at [#deleteAt], or else to hide it; 0 for never.
  public long dueAt() {
    long removal = deleteAt();
    return removal > 0 || !isLive() ? removal : metadata.hideAt();
  }

  public ObjectClocks clocks() {
    return new ObjectClocks(
        data.timestamp(),
        data.deleted(),
        data.etag(),
        data.size(),
        contentType.timestamp(),
        metadata.timestamp(),
        headersTag());
  }

  private int headersTag() {
    byte[] type = contentType.value().getBytes(StandardCharsets.UTF_8);
    int ofBody = registers.isEmpty() ? 0 : registers.encodedLength();
    ByteBuffer bytes =
        ByteBuffer.allocate(
            data.headers().encodedLength()
                + type.length
                + metadata.headers().encodedLength()
                + ofBody);
    data.headers().write(bytes);
    bytes.put(type);
    metadata.headers().write(bytes);
    if (ofBody > 0) {
      registers.write(bytes);
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes.flip());
    return (int) crc.getValue();
  }
}
