package org.martlet.proxyserver.s3.multipart;

import java.util.List;
import java.util.function.UnaryOperator;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.UploadedPart;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.Uploads.Listed;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.policy.Action;

/// Lists open uploads and their parts.
///
/// - Errors, threads: as [MultipartUploads].
public final class UploadLists {
  private final Uploads uploads;
  private final LifecycleHeaders lifecycle;

  public UploadLists(Uploads uploads, LifecycleHeaders lifecycle) {
    this.uploads = uploads;
    this.lifecycle = lifecycle;
  }

  /// ListParts: `GET /bucket/key?uploadId=...`.
  public Response parts(Caller caller, ObjectPath path, NamedUpload named, PartsQuery query)
      throws InterruptedException {
    int limit = query.max();
    OpenUpload upload =
        named
            .find(uploads, caller, Action.LIST_MULTIPART_UPLOAD_PARTS, path)
            .orElseThrow(UploadQuery::noUpload);
    List<UploadedPart> found =
        limit == 0 ? List.of() : uploads.parts(caller, upload, query.after(), limit + 1);
    boolean isTruncated = found.size() > limit;
    List<UploadedPart> shown = isTruncated ? found.subList(0, limit) : found;
    XmlWriter document = UploadAnswers.names(XmlWriter.answer("ListPartsResult"), path);
    document.element("UploadId", upload.token().text());
    UploadAnswers.people(document, upload.initiator(), path);
    document
        .element("StorageClass", Attributes.storageClass(upload.attributes()))
        .element("PartNumberMarker", query.after());
    document.element("NextPartNumberMarker", shown.isEmpty() ? 0 : shown.getLast().number());
    document.element("MaxParts", limit).element("IsTruncated", isTruncated);
    UploadChecksum checksum = UploadChecksum.of(upload.attributes());
    document
        .element("ChecksumAlgorithm", checksum.algorithm().name())
        .element("ChecksumType", checksum.type().name());
    for (UploadedPart part : shown) {
      document
          .start("Part")
          .element("PartNumber", part.number())
          .element("LastModified", UploadAnswers.time(part.modified()))
          .element("ETag", UploadAnswers.quoted(part.etag()))
          .element("Size", part.size());
      UploadAnswers.checksum(document, named.shownChecksum(part.facts(), upload.encryption()))
          .end();
    }
    Response answer = document.response();
    lifecycle.ofUpload(upload, answer.headers());
    return answer;
  }

  /// ListMultipartUploads: `GET /bucket?uploads`.
  ///
  /// @param bucket a container's path
  public Response uploads(Caller caller, ObjectPath bucket, UploadsQuery query)
      throws InterruptedException {
    int limit = query.max();
    List<Listed> found =
        limit == 0
            ? List.of()
            : uploads.open(
                caller,
                bucket,
                new Uploads.Wanted(
                    query.prefix(),
                    query.delimiter(),
                    query.keyMarker(),
                    query.idMarker(),
                    limit + 1));
    boolean isTruncated = found.size() > limit;
    List<Listed> shown = isTruncated ? found.subList(0, limit) : found;
    boolean encodes = query.encodes().get();
    UnaryOperator<String> coded = encodes ? PercentCoding::encodePath : UnaryOperator.identity();
    XmlWriter document = XmlWriter.answer("ListMultipartUploadsResult");
    document
        .element("Bucket", String.valueOf(bucket.container()))
        .element("KeyMarker", coded.apply(query.keyMarker()))
        .element("UploadIdMarker", query.idMarker());
    if (isTruncated) {
      next(document, shown.getLast(), coded);
    }
    document.element("Prefix", coded.apply(query.prefix()));
    if (!query.delimiter().isEmpty()) {
      document.element("Delimiter", coded.apply(query.delimiter()));
    }
    if (encodes) {
      document.element("EncodingType", "url");
    }
    document.element("MaxUploads", limit).element("IsTruncated", isTruncated);
    for (Listed listed : shown) {
      if (listed instanceof Listed.Upload upload) {
        upload(document, bucket, upload, coded);
      }
    }
    for (Listed listed : shown) {
      if (listed instanceof Listed.Prefix common) {
        document.start("CommonPrefixes").element("Prefix", coded.apply(common.text())).end();
      }
    }
    return document.response();
  }

  private static void next(XmlWriter document, Listed last, UnaryOperator<String> coded) {
    switch (last) {
      case Listed.Upload upload ->
          document
              .element("NextKeyMarker", coded.apply(upload.key()))
              .element("NextUploadIdMarker", upload.token().text());
      case Listed.Prefix common ->
          document
              .element("NextKeyMarker", coded.apply(common.text()))
              .element("NextUploadIdMarker", "");
    }
  }

  private static void upload(
      XmlWriter document, ObjectPath bucket, Listed.Upload upload, UnaryOperator<String> coded) {
    document
        .start("Upload")
        .element("Key", coded.apply(upload.key()))
        .element("UploadId", upload.token().text());
    UploadAnswers.people(document, upload.initiator(), bucket);
    document
        .element("StorageClass", upload.storageClass())
        .element(
            "Initiated", UploadAnswers.time(upload.token().begun().toInstant().getEpochSecond()))
        .end();
  }
}
