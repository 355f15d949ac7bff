package org.martlet.storageservice.large;

import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.join.SegmentsBody;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;

/// Reads a part of a large object. It opens only the pieces in that part.
///
/// If a piece does not match the manifest, reading ends with a fault, so that no client accepts
/// mixed content.
final class PieceReader implements SegmentsBody.Source {
  /// Stands for the end of a large object of unknown length.
  static final long UNKNOWN_END = Long.MAX_VALUE;

  private final Segments segments;
  private final Pieces pieces;
  private final ByteRange wanted;
  private long position;

  /// Opens the objects that contain pieces.
  @FunctionalInterface
  interface Segments {
    /// Like [Objects#read].
    Found read(ObjectPath path, Reading how) throws InterruptedException;
  }

  /// @param pieces all pieces of the large object
  /// @param wanted the part of the large object to read
  PieceReader(Segments segments, Pieces pieces, ByteRange wanted) {
    this.segments = segments;
    this.pieces = pieces;
    this.wanted = wanted;
  }

  @Override
  public Optional<SegmentsBody.Part> next() throws HttpFault, InterruptedException {
    while (position < wanted.end()) {
      Optional<Piece> next = pieces.next();
      if (next.isEmpty()) {
        if (wanted.end() != UNKNOWN_END) {
          throw new HttpFault(HttpFault.Kind.CLOSED, "there are fewer segments than bytes");
        }
        return Optional.empty();
      }
      Piece piece = next.get();
      long first = Math.max(0, wanted.start() - position);
      long end = Math.min(piece.length(), wanted.end() - position);
      position += piece.length();
      if (first < end) {
        return Optional.of(from -> open(piece, new ByteRange(first + from, end)));
      }
    }
    return Optional.empty();
  }

  private Body open(Piece piece, ByteRange part) throws HttpFault, InterruptedException {
    return switch (piece) {
      case Piece.Inline inline ->
          Body.of(Chunk.of(inline.bytes(), (int) part.start(), (int) part.length()));
      case Piece.Stored stored ->
          open(
              stored,
              new ByteRange(
                  stored.range().start() + part.start(), stored.range().start() + part.end()));
    };
  }

  /// @param part the part of the object that contains the piece
  private Body open(Piece.Stored piece, ByteRange part) throws HttpFault, InterruptedException {
    Reading how =
        part.length() < piece.size() ? Reading.content().withRange(part) : Reading.content();
    Optional<Body> body = read(piece, part, how);
    if (body.isEmpty()) {
      // The copy may be outdated, which must not break a large object.
      body = read(piece, part, how.newest());
    }
    return body.orElseThrow(
        () ->
            new HttpFault(
                HttpFault.Kind.CLOSED, "segment " + piece.path() + " is not what it was"));
  }

  /// The piece's content; empty if the object has other content.
  private Optional<Body> read(Piece.Stored piece, ByteRange part, Reading how)
      throws HttpFault, InterruptedException {
    Found found;
    try {
      found = segments.read(piece.path(), how);
    } catch (Failure e) {
      throw new HttpFault(HttpFault.Kind.CLOSED, "segment " + piece.path() + " cannot be read", e);
    }
    if (found.isContent() && found.body().length() == part.length() && is(found, piece.isEtag())) {
      return Optional.of(found.body());
    }
    found.discard();
    return Optional.empty();
  }

  /// Whether an object has this ETag, or a manifest with it: containers list a large object by the
  /// ETag of its manifest.
  private static boolean is(Found found, Predicate<String> isEtag) {
    return isEtag.test(Conditions.unquoted(found.attributes().getOr("ETag", "")))
        || isEtag.test(found.attributes().getOr(StaticLargeObjects.MANIFEST_ETAG, ""));
  }
}
