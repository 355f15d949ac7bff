package org.martlet.remote.wire;

import com.google.common.base.Ascii;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.ContentRange;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.remote.Download;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import tools.jackson.core.JacksonException;

/// A source's response.
///
/// @param about the request, for messages
/// @param content of a document or an error
/// @param body of a successful [Read#STREAM]; otherwise empty
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Reply(String about, int status, Headers headers, byte[] content, Body body) {
  private static final Set<String> OF_CONTENT =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-type",
          "expires",
          "x-amz-missing-meta",
          "x-amz-website-redirect-location",
          "x-robots-tag");

  public boolean isSuccess() {
    return status / 100 == 2;
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name)).filter(value -> !value.isEmpty());
  }

  public String required(String name) {
    return header(name).orElseThrow(() -> new IllegalArgumentException("it has no " + name));
  }

  /// The headers with a prefix, by the rest of their names in lower case.
  public Map<String, String> withPrefix(String prefix) {
    Map<String, String> found = new TreeMap<>();
    headers.forEach(
        (name, value) -> {
          if (FieldName.startsWith(name, prefix)) {
            found.merge(
                FieldName.lower(name.substring(prefix.length())), value, (a, b) -> a + "," + b);
          }
        });
    return found;
  }

  /// The standard headers that are stored with an object.
  public Map<String, String> contentHeaders() {
    Map<String, String> found = new TreeMap<>();
    for (String name : OF_CONTENT) {
      if (header(name).isPresent()) {
        found.put(name, String.join(",", headers.all(name)));
      }
    }
    return found;
  }

  /// The size of the whole object, if this is exactly the range that was asked for.
  public long size(Optional<ByteRange> asked) {
    long length = count(required("Content-Length"));
    if (status == 200 && asked.map(new ByteRange(0, length)::equals).orElse(true)) {
      return length;
    }
    return ContentRange.parse(headers.get("Content-Range"))
        .filter(
            sent ->
                sent.length() == length
                    && asked.equals(Optional.of(new ByteRange(sent.first(), sent.last() + 1))))
        .orElseThrow(() -> new IllegalArgumentException("it has other bytes than were asked for"))
        .total();
  }

  public Instant lastModified() {
    return Instant.ofEpochSecond(
        HttpDate.parse(required("Last-Modified"))
            .orElseThrow(() -> new IllegalArgumentException("its Last-Modified is no date")));
  }

  /// The download, if this is the version that was asked for: not every source heeds conditions.
  public Download download(ObjectRef asked, Function<Reply, SourceVersion> parser)
      throws SourceFault {
    if (asked.etag().isPresent()
        && header("ETag")
            .map(Reply::unquoted)
            .filter(tag -> !tag.equals(asked.etag().get()))
            .isPresent()) {
      throw fault(SourceFault.Kind.CHANGED, "the object has been overwritten");
    }
    SourceVersion version = parse(parser);
    if (!asked.id().map(version.id()::equals).orElse(true)) {
      throw fault(SourceFault.Kind.NO_SUCH_KEY, "the object has another version id");
    }
    return new Download(version, body);
  }

  /// Runs a parser, which throws unchecked exceptions for what it does not understand.
  public <T> T parse(Function<Reply, T> parser) throws SourceFault {
    try {
      return parser.apply(this);
    } catch (IllegalArgumentException | DateTimeException | JacksonException e) {
      throw fault(
          SourceFault.Kind.NOT_UNDERSTOOD, "the response is not understood: " + e.getMessage());
    }
  }

  /// The fault for a status that says nothing about an object.
  public SourceFault unexpected(String detail) {
    if (status / 100 == 3) {
      return fault(
          SourceFault.Kind.REFUSED,
          "redirects are not followed; use the store's own URL"
              + header("Location").map(to -> ", perhaps " + to).orElse(""));
    }
    boolean lasts = status != 404 && !SourceHttp.isPassing(status);
    SourceFault fault =
        fault(lasts ? SourceFault.Kind.REFUSED : SourceFault.Kind.UNAVAILABLE, detail);
    return SourceHttp.asksForPatience(status) ? fault : fault.asRejection();
  }

  /// This response, unless it only asks to try again.
  public Reply conclusive() throws SourceFault {
    if (SourceHttp.isPassing(status)) {
      throw unexpected("the source fails");
    }
    return this;
  }

  /// Gives up the body.
  ///
  /// @param detail may come from the source, so it is cut and cleaned
  public SourceFault fault(SourceFault.Kind kind, String detail) {
    body.close();
    return new SourceFault(
        kind,
        about
            + " got "
            + status
            + ": "
            + Ascii.truncate(detail, 300, "...").replaceAll("\\p{C}", " "));
  }

  public static String unquoted(String etag) {
    return etag.length() > 1 && etag.startsWith("\"") && etag.endsWith("\"")
        ? etag.substring(1, etag.length() - 1)
        : etag;
  }

  /// A number that is not negative.
  public static long count(String text) {
    long count = Long.parseLong(text);
    if (count < 0) {
      throw new IllegalArgumentException("a size is negative");
    }
    return count;
  }
}
