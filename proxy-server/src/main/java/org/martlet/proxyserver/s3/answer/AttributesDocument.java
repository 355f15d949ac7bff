package org.martlet.proxyserver.s3.answer;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.MarkedEtags;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.large.StaticLargeObjects;

/// The answer to GetObjectAttributes, which has only what the request names.
public final class AttributesDocument {
  private static final String PARTS = "ObjectParts";
  private static final String WANTED = "x-amz-object-attributes";
  private static final List<String> NAMES =
      List.of("ETag", "Checksum", PARTS, "StorageClass", "ObjectSize");

  private AttributesDocument() {}

  /// The attributes that a request names.
  ///
  /// @throws S3Exception if it names none, or one that does not exist
  public static Set<String> wanted(Headers request) {
    Set<String> wanted = new TreeSet<>();
    for (String name : String.join(",", request.all(WANTED)).split(",")) {
      if (NAMES.contains(name.strip())) {
        wanted.add(name.strip());
      } else if (!name.isBlank()) {
        throw S3Errors.invalidArgument(
            WANTED,
            name.strip(),
            "Invalid attribute name specified. Possible are " + String.join(", ", NAMES) + ".");
      }
    }
    if (wanted.isEmpty()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The "
              + WANTED
              + " header specifying the attributes to be retrieved is either missing or empty");
    }
    return wanted;
  }

  /// Whether the answer lists parts.
  public static boolean hasParts(Set<String> wanted) {
    return wanted.contains(PARTS);
  }

  /// @param attributes the object's, as the service shows them
  /// @param page the part of the list that the client wants
  /// @param parts of that page, and one more if others follow
  public static byte[] of(
      Set<String> wanted, Headers attributes, PartsPage page, List<StaticLargeObjects.Part> parts) {
    XmlWriter document = XmlWriter.answer("GetObjectAttributesResponse");
    String etag = MarkedEtags.of(attributes);
    if (wanted.contains("ETag")) {
      document.element("ETag", etag);
    }
    if (wanted.contains("Checksum")) {
      Checksum.of(attributes).ifPresent(checksum -> add(document, checksum));
    }
    if (hasParts(wanted)
        && (Attributes.isMadeOfParts(attributes)
            || (attributes.contains(BackendHeaders.FROM_SOURCE) && !parts.isEmpty()))) {
      document.start(PARTS);
      page.write(parts, document);
      document.element("PartsCount", etag.substring(etag.indexOf('-') + 1)).end();
    }
    if (wanted.contains("StorageClass")) {
      document.element("StorageClass", Attributes.storageClass(attributes));
    }
    String size = attributes.get("Content-Length");
    if (wanted.contains("ObjectSize") && size != null) {
      document.element("ObjectSize", size);
    }
    return document.bytes();
  }

  /// Here, composite checksums do not have the number of parts at their end.
  private static void add(XmlWriter document, Checksum checksum) {
    document
        .start("Checksum")
        .element(checksum.algorithm().element(), checksum.value().split("-", 2)[0])
        .element("ChecksumType", checksum.type().name())
        .end();
  }
}
