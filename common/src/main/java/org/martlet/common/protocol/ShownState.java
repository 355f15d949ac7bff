package org.martlet.common.protocol;

import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// What a device's response to a read shows of an object, whichever range and conditions were asked
/// for. Devices that show the same state give the same response to the same request.
///
/// A tombstone is another state than no record, although clients see neither: a deletion that only
/// one device has can still be lost.
///
/// - Source: `docs/internals/protocol/objects.md`, "The state".
public final class ShownState {
  /// The digest from a device that has no record of what was asked for.
  public static final String NO_RECORD = "0";

  /// A state covers at most this many versions, the newest ones.
  public static final int MAX_VERSIONS = 64;

  private final int status;
  private final ObjectHead head;

  /// Null if the device has refused the request without looking at the object.
  private final @Nullable String digest;

  private final boolean isFenced;

  private ShownState(int status, ObjectHead head, @Nullable String digest, boolean isFenced) {
    this.isFenced = isFenced;
    this.status = status;
    this.head = head;
    this.digest = digest;
  }

  public static ShownState of(int status, Headers headers) {
    return new ShownState(
        status,
        ObjectHead.of(status, headers),
        headers.get(BackendHeaders.STATE),
        headers.contains(BackendHeaders.FENCED));
  }

  /// Whether the device's [Fence] excludes it. That is no part of the state.
  public boolean isFenced() {
    return isFenced;
  }

  /// Whether the response lacks the digest that every response about an object has. It shows
  /// nothing then, and its device counts as failed.
  public boolean isMalformed() {
    return digest == null && (status < 400 || status == 404 || status == 412 || status == 416);
  }

  /// Whether both devices have the same state, or have refused the request in the same way.
  public boolean isSame(ShownState other) {
    return digest != null
        ? digest.equals(other.digest)
        : other.digest == null && status == other.status && !isMalformed();
  }

  /// Whether the device has never heard of the object, or has forgotten it.
  public boolean isBlank() {
    return NO_RECORD.equals(digest);
  }

  /// Whether the clocks leave it open that this has something which the other lacks.
  public boolean mayBeAheadOf(ShownState other) {
    return !isBlank()
        && !isSame(other)
        && (!other.data().isAfter(data()) || head.stored().isAfter(other.head.stored()));
  }

  /// The version whose record the response describes.
  public VersionId version() {
    return head.version();
  }

  /// Versions before this moment are no part of the state: the one that is shown hides them.
  public Timestamp hidesBefore() {
    if (!version().isNull()) {
      return version().moment();
    }
    return head.isLive() || head.isMarker() ? data() : Timestamp.ZERO;
  }

  private Timestamp data() {
    return head.namedData().orElseGet(head::stored);
  }

  @Override
  public String toString() {
    return status + " " + head;
  }
}
