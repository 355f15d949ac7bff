package org.martlet.common.exchange;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Digest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.replication.RowSpan;

/// What the response to a HEAD or GET of a listing says about the rows behind it, so that a proxy
/// can tell whether two replicas have the same.
///
/// Digests include deleted rows. Equal pages would prove nothing: one replica may have missed an
/// object, and the other one may have a deletion of it that was never acknowledged.
///
/// - Source: `docs/internals/protocol/listings.md`.
///
/// @param listing of all rows, and of the listing's own state; empty without the listing
/// @param span the rows on which the page depends, if the request has asked for them
/// @param ofSpan of the rows of the page's span or of the requested one, if that is cheap to tell
public record RowsProof(Optional<Digest> listing, Optional<RowSpan> span, Optional<Digest> ofSpan) {
  /// @throws IllegalArgumentException if a field is malformed
  public static RowsProof of(Headers headers) {
    return new RowsProof(
        field(headers, BackendHeaders.LISTING_DIGEST).map(Digest::parse),
        field(headers, BackendHeaders.SPAN).map(RowsProof::parse),
        field(headers, BackendHeaders.SPAN_DIGEST).map(Digest::parse));
  }

  /// The question for the digest of a span, in a HEAD.
  public static RowsProof asking(RowSpan span) {
    return new RowsProof(Optional.empty(), Optional.of(span), Optional.empty());
  }

  private static Optional<String> field(Headers headers, String name) {
    return Optional.ofNullable(headers.get(name));
  }

  private static RowSpan parse(String text) {
    int comma = text.indexOf(',');
    if (comma < 0) {
      throw new IllegalArgumentException(BackendHeaders.SPAN + " is not two names with a comma");
    }
    return new RowSpan(name(text.substring(0, comma)), name(text.substring(comma + 1)));
  }

  private static String name(String wire) {
    @Nullable String name = PercentCoding.decode(wire);
    if (name == null) {
      throw new IllegalArgumentException("a name in " + BackendHeaders.SPAN + " is not UTF-8");
    }
    return name;
  }

  public void write(Headers headers) {
    listing.ifPresent(digest -> headers.set(BackendHeaders.LISTING_DIGEST, digest.toString()));
    span.map(rows -> PercentCoding.encode(rows.after()) + "," + PercentCoding.encode(rows.to()))
        .ifPresent(text -> headers.set(BackendHeaders.SPAN, text));
    ofSpan.ifPresent(digest -> headers.set(BackendHeaders.SPAN_DIGEST, digest.toString()));
  }

  /// Whether both replicas had the same in the whole listing.
  public boolean isOfSameListing(RowsProof other) {
    return listing.isPresent() && listing.equals(other.listing);
  }

  /// Whether both replicas had the same rows in the span of a page.
  public boolean confirms(RowsProof page) {
    return isOfSameListing(page)
        || (ofSpan.isPresent() && ofSpan.equals(page.ofSpan) && span.equals(page.span));
  }
}
