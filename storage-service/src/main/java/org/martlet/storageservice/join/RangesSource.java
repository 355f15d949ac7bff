package org.martlet.storageservice.join;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;

/// Several ranges of an object as `multipart/byteranges`.
public final class RangesSource implements SegmentsBody.Source {
  private final List<ByteRange> ranges;
  private final Function<ByteRange, SegmentsBody.Source> content;
  private final String boundary;
  private final String type;
  private final long total;
  private Optional<SegmentsBody.Source> current = Optional.empty();
  private int index = -1;
  private String text = "";

  /// @param content reads the content of a range
  /// @param type the content type of the whole, with one char for each byte
  /// @param total the length of the whole
  public RangesSource(
      List<ByteRange> ranges,
      Function<ByteRange, SegmentsBody.Source> content,
      String boundary,
      String type,
      long total) {
    this.ranges = ranges;
    this.content = content;
    this.boundary = boundary;
    this.type = type;
    this.total = total;
  }

  /// The length of the whole answer.
  public long length() {
    long length = end().length();
    for (int i = 0; i < ranges.size(); i++) {
      length += head(i).length() + ranges.get(i).length();
    }
    return length;
  }

  private String head(int of) {
    return (of == 0 ? "" : "\r\n") + ranges.get(of).partHead(boundary, type, total);
  }

  private String end() {
    return "\r\n--" + boundary + "--";
  }

  @Override
  public Optional<SegmentsBody.Part> next() throws HttpFault, InterruptedException {
    while (index < ranges.size()) {
      Optional<SegmentsBody.Part> part =
          current.isPresent() ? current.get().next() : Optional.empty();
      if (part.isPresent()) {
        String before = text;
        text = "";
        return before.isEmpty()
            ? part
            : Optional.of(from -> prefixed(bytes(before), part.get(), from));
      }
      index++;
      if (index == ranges.size()) {
        return Optional.of(from -> Body.of(bytes(end().substring((int) from))));
      }
      current = Optional.of(content.apply(ranges.get(index)));
      text = head(index);
    }
    return Optional.empty();
  }

  private static byte[] bytes(String wire) {
    return wire.getBytes(StandardCharsets.ISO_8859_1);
  }

  /// Puts a text before a part. The part is opened first, so that a missing first segment is
  /// noticed before anything is sent.
  private static Body prefixed(byte[] text, SegmentsBody.Part part, long from)
      throws HttpFault, InterruptedException {
    if (from >= text.length) {
      return part.open(from - text.length);
    }
    Chunk rest = Chunk.of(text, (int) from, text.length - (int) from);
    Body body = part.open(0);
    AtomicBoolean given = new AtomicBoolean();
    return Bodies.pulling(
        rest.size() + body.length(),
        () ->
            given.compareAndSet(false, true)
                ? CompletableFuture.completedFuture(rest)
                : body.next(),
        body::close);
  }
}
