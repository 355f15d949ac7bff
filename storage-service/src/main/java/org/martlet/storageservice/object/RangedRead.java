package org.martlet.storageservice.object;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.storageservice.join.RangesSource;
import org.martlet.storageservice.join.SegmentsBody;

/// Gives a reader the ranges that it has asked for, as a device does for a body that it can send.
///
/// @param range empty for the whole content
/// @param secret no client knows it, so no content can have the boundary that depends on it
public record RangedRead(Optional<RangeRequest> range, String secret) {
  /// Opens a range of the content; empty if the object was replaced meanwhile.
  @FunctionalInterface
  public interface Ranges {
    Optional<Body> open(ByteRange range) throws InterruptedException;
  }

  /// The reader's range, if it applies to this object.
  public static Optional<RangeRequest> rangeOf(Reading how, Found found, Timestamp now) {
    ObjectHead head = found.head();
    return how.range()
        .filter(
            range ->
                !ignoresRange(how, found)
                    && how.conditions()
                        .allowPart(
                            head.etag(), head.lastModified(), now.toInstant().getEpochSecond()));
  }

  static boolean ignoresRange(Reading how, Found found) {
    return how.selection().rangeIgnoredFor().stream().anyMatch(found.attributes()::contains);
  }

  /// @param found without a body; this changes its attributes
  /// @return empty if the first range cannot be opened
  public Optional<Found> select(Found found, long size, Ranges content)
      throws InterruptedException {
    Headers attributes = found.attributes();
    return switch (RangeRequest.select(range, size)) {
      case RangeSelection.Whole all ->
          size == 0
              ? Optional.of(found)
              : content
                  .open(new ByteRange(0, size))
                  .map(body -> with(found, Found.Result.WHOLE, body));
      case RangeSelection.Unsatisfiable none -> {
        attributes.set("Content-Range", "bytes */" + size);
        yield Optional.of(without(found, Found.Result.BAD_RANGE));
      }
      case RangeSelection.Parts parts -> {
        ByteRange first = parts.ranges().getFirst();
        Optional<Body> body = content.open(first);
        if (parts.ranges().size() == 1) {
          attributes.set("Content-Range", first.contentRange(size));
        } else if (body.isPresent()) {
          body = Optional.of(joined(attributes, parts.ranges(), size, body.get(), content));
        }
        yield body.map(bytes -> with(found, Found.Result.PART, bytes));
      }
    };
  }

  private static Found with(Found found, Found.Result result, Body body) {
    return found.showing(result, found.attributes().set("Content-Length", body.length()), body);
  }

  /// @param first the content of the first range
  private Body joined(
      Headers attributes, List<ByteRange> ranges, long size, Body first, Ranges content)
      throws InterruptedException {
    String boundary = Md5.hex(secret.getBytes(UTF_8));
    Iterator<Body> opened = List.of(first).iterator();
    RangesSource source =
        new RangesSource(
            ranges,
            range -> only(from -> opened.hasNext() ? opened.next() : rest(content, range, from)),
            boundary,
            attributes.getOr("Content-Type", "application/octet-stream"),
            size);
    attributes.set("Content-Type", "multipart/byteranges;boundary=" + boundary);
    return SegmentsBody.open(source.length(), source);
  }

  private static SegmentsBody.Source only(SegmentsBody.Part part) {
    Iterator<SegmentsBody.Part> parts = List.of(part).iterator();
    return () -> parts.hasNext() ? Optional.of(parts.next()) : Optional.empty();
  }

  private static Body rest(Ranges content, ByteRange range, long from)
      throws HttpFault, InterruptedException {
    if (from == range.length()) {
      return Body.empty();
    }
    return content
        .open(new ByteRange(range.start() + from, range.end()))
        .orElseThrow(() -> new HttpFault(HttpFault.Kind.ABORTED, "the object was replaced"));
  }

  public static Found without(Found found, Found.Result result) {
    return found.showing(result, found.attributes().remove("Content-Length"), Body.empty());
  }
}
