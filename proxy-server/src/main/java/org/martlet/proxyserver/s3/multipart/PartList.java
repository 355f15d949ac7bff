package org.martlet.proxyserver.s3.multipart;

import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.http.Conditions;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Limits;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.storageservice.UploadedPart;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.ChecksumType;

/// The list of parts that completes an upload.
///
/// @param parts as the client listed them: only [#etags] checks their order
record PartList(List<Part> parts) {
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");
  private static final XmlShape SHAPE = parent("CompleteMultipartUpload", part().repeated());

  /// @param etag in stored form
  record Part(int number, String etag, XmlElement element) {}

  /// Some programs send back the entries of ListParts whole. Their `Size` and `LastModified` change
  /// nothing: the ETag says which part is meant.
  private static XmlShape part() {
    Stream<String> names =
        Stream.concat(
            Stream.of("PartNumber", "ETag", "Size", "LastModified"),
            Stream.of(ChecksumAlgorithm.values()).map(ChecksumAlgorithm::element));
    return parent("Part", names.map(XmlShape::leaf).toArray(XmlShape[]::new));
  }

  /// @throws S3Exception `MalformedXML`; `InvalidArgument` for a number that no part can have
  static PartList parse(byte[] document) {
    List<XmlElement> parts = new XmlReader().read(document, SHAPE).all("Part");
    if (parts.isEmpty() || parts.size() > S3Limits.PARTS) {
      throw new S3Exception(
          ErrorCode.MALFORMED_XML,
          "A list of parts has between 1 and " + S3Limits.PARTS + " elements Part.");
    }
    return new PartList(parts.stream().map(PartList::read).toList());
  }

  private static Part read(XmlElement part) {
    int number = UploadQuery.partNumber(part.required("PartNumber").text().strip());
    String etag = Conditions.unquoted(part.required("ETag").text().strip());
    return new Part(number, etag.toLowerCase(Locale.ROOT), part);
  }

  /// The parts' ETags by their numbers.
  ///
  /// @throws S3Exception `InvalidPartOrder`; `InvalidPart` for a text that cannot be an ETag
  SequencedMap<Integer, String> etags() {
    SequencedMap<Integer, String> etags = new LinkedHashMap<>();
    for (Part part : parts) {
      if (!etags.isEmpty() && part.number <= etags.lastEntry().getKey()) {
        throw new S3Exception(ErrorCode.INVALID_PART_ORDER);
      }
      etags.put(part.number, part.etag);
    }
    for (Part part : parts) {
      if (!MD5.matcher(part.etag).matches()) {
        throw S3Errors.invalidPart(part.number, part.etag);
      }
    }
    return etags;
  }

  /// Whether these parts make an object with that ETag.
  boolean makes(String etag) {
    List<String> etags = parts.stream().map(Part::etag).toList();
    return etags.stream().allMatch(MD5.asMatchPredicate()) && Uploads.etag(etags).equals(etag);
  }

  boolean hasChecksums(UploadChecksum wanted) {
    return parts.stream()
        .anyMatch(part -> part.element.textOf(wanted.algorithm().element()).isPresent());
  }

  /// Compares the checksums in the list with the stored ones.
  ///
  /// @param stored the listed parts, in their order
  void check(List<UploadedPart> stored, UploadChecksum wanted) {
    int position = 0;
    for (UploadedPart part : stored) {
      Optional<String> listed = parts.get(position++).element.textOf(wanted.algorithm().element());
      if (listed.isEmpty()) {
        continue;
      }
      if (!listed.equals(Checksum.of(part.facts()).map(Checksum::value))) {
        throw S3Errors.invalidPart(part.number(), part.etag());
      }
      if (wanted.type() == ChecksumType.COMPOSITE && part.number() != position) {
        throw new S3Exception(
            ErrorCode.INVALID_PART_ORDER,
            "Parts that are listed with checksums are numbered 1, 2, 3 and so on.");
      }
    }
  }
}
