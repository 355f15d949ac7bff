package org.martlet.common.protocol;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.Timestamp;

/// What a GET or HEAD asks of a device: which version, which bytes, and under which conditions.
///
/// @param version empty for the current one
/// @param rangeIgnoredFor names of attributes. If the object has one, the range applies to the
///     content that the object stands for, and the device sends all of it
/// @param etagIn the name of an attribute. If the object has it, conditions on ETags are compared
///     with its value
/// @param encryptedRange the stored bytes to send in place of the range if the object is encrypted
public record Selection(
    Optional<VersionId> version,
    Optional<RangeRequest> range,
    Conditions conditions,
    List<String> rangeIgnoredFor,
    Optional<String> etagIn,
    Optional<RangeRequest> encryptedRange) {
  /// All of the current version.
  public static final Selection ALL = of(Optional.empty(), Optional.empty(), Conditions.NONE);

  public static Selection of(
      Optional<VersionId> version, Optional<RangeRequest> range, Conditions conditions) {
    return new Selection(version, range, conditions, List.of(), Optional.empty(), Optional.empty());
  }

  public Selection withVersion(Optional<VersionId> other) {
    return new Selection(other, range, conditions, rangeIgnoredFor, etagIn, encryptedRange);
  }

  public Selection withRange(Optional<RangeRequest> other) {
    return new Selection(version, other, conditions, rangeIgnoredFor, etagIn, encryptedRange);
  }

  public Selection withConditions(Conditions other) {
    return new Selection(version, range, other, rangeIgnoredFor, etagIn, encryptedRange);
  }

  public Selection withEncryptedRange(Optional<RangeRequest> other) {
    return new Selection(version, range, conditions, rangeIgnoredFor, etagIn, other);
  }

  /// The headers of an encoded selection, for exactly these stored bytes.
  public static Headers ofStoredBytes(Headers encoded, String range) {
    return encoded
        .copy()
        .remove(BackendHeaders.ENCRYPTED_RANGE)
        .remove(BackendHeaders.IGNORE_RANGE)
        .set(RangeRequest.HEADER, range);
  }

  /// Adds to [#rangeIgnoredFor], if there is a range.
  public Selection ignoringRangeOf(String attribute) {
    if (range.isEmpty()) {
      return this;
    }
    List<String> all = Stream.concat(rangeIgnoredFor.stream(), Stream.of(attribute)).toList();
    return new Selection(version, range, conditions, all, etagIn, encryptedRange);
  }

  /// Sets [#etagIn], if there is a condition on ETags.
  public Selection comparingEtagIn(String attribute) {
    return conditions.ifMatch().isEmpty() && conditions.ifNoneMatch().isEmpty()
        ? this
        : new Selection(
            version, range, conditions, rangeIgnoredFor, Optional.of(attribute), encryptedRange);
  }

  /// The status that the conditions give for a head, as a device decides it: 200, 304 or 412.
  /// The reader of an encrypted object decides them itself.
  public int status(ObjectHead head) {
    if (head.attributes().contains(Attributes.CRYPTO)) {
      return 200;
    }
    String etag =
        etagIn.map(head.attributes()::get).filter(other -> !other.isEmpty()).orElseGet(head::etag);
    return conditions.status(etag, head.lastModified().orElse(0));
  }

  /// The same as [#encode(Timestamp, boolean)], for a read whose [ShownState] is compared.
  public Headers encode(Timestamp now, boolean opensExpired, Versioning versioning) {
    Headers headers = encode(now, opensExpired);
    return versioning == Versioning.NEVER ? headers : headers.add(BackendHeaders.VERSIONED, "true");
  }

  /// The headers for a device. `If-Range` is not among them: the reader decides it.
  ///
  /// @param now decides whether the object has expired
  /// @param opensExpired whether to show an expired object as if it had not expired
  public Headers encode(Timestamp now, boolean opensExpired) {
    Headers headers = new Headers().add(BackendHeaders.TIMESTAMP, now.internal());
    range.ifPresent(wanted -> headers.add(RangeRequest.HEADER, wanted.text()));
    encryptedRange.ifPresent(frames -> headers.add(BackendHeaders.ENCRYPTED_RANGE, frames.text()));
    if (!rangeIgnoredFor.isEmpty()) {
      headers.add(BackendHeaders.IGNORE_RANGE, String.join(",", rangeIgnoredFor));
    }
    etagIn.ifPresent(name -> headers.add(BackendHeaders.ETAG_IS_AT, name));
    version.ifPresent(id -> headers.add(BackendHeaders.OBJECT_VERSION, id.toString()));
    conditions.addTo(headers);
    return opensExpired ? headers.add(BackendHeaders.OPEN_EXPIRED, "true") : headers;
  }
}
