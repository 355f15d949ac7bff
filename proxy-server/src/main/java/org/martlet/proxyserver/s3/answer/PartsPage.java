package org.martlet.proxyserver.s3.answer;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.large.StaticLargeObjects;

/// The parts of an object that GetObjectAttributes lists at once.
///
/// @param after the number of the last part that the client knows
/// @param limit the most parts of the page
public record PartsPage(int after, int limit) {
  private static final String AFTER = "x-amz-part-number-marker";
  private static final String LIMIT = "x-amz-max-parts";
  private static final int MAX = 1000;

  /// The page that a request asks for.
  ///
  /// @throws S3Exception `InvalidArgument`
  public static PartsPage in(Headers request) {
    return new PartsPage(number(request, AFTER, 0), Math.min(MAX, number(request, LIMIT, MAX)));
  }

  private static int number(Headers request, String name, int otherwise) {
    String text = request.getOr(name, "").strip();
    if (text.isEmpty()) {
      return otherwise;
    }
    if (!text.matches("[0-9]{1,9}")) {
      throw S3Errors.invalidArgument(name, text, name + " must be a whole number from 0");
    }
    return Integer.parseInt(text);
  }

  /// Writes the page. Like Amazon, it lists parts only if they have checksums.
  ///
  /// @param parts one more than the limit if others follow
  void write(List<StaticLargeObjects.Part> parts, XmlWriter document) {
    List<StaticLargeObjects.Part> shown = parts.subList(0, Math.min(limit, parts.size()));
    if (shown.stream().noneMatch(part -> part.checksum().isPresent())) {
      return;
    }
    document
        .element("IsTruncated", parts.size() > limit)
        .element("MaxParts", limit)
        .element("NextPartNumberMarker", shown.getLast().number())
        .element("PartNumberMarker", after);
    for (StaticLargeObjects.Part part : shown) {
      Optional<Checksum> checksum = part.checksum().flatMap(Checksum::parse);
      document.start("Part");
      checksum.ifPresent(known -> document.element(known.algorithm().element(), known.value()));
      document.element("PartNumber", part.number()).element("Size", part.size()).end();
    }
  }
}
