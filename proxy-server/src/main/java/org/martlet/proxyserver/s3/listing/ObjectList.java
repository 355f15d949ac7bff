package org.martlet.proxyserver.s3.listing;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Dates;
import org.martlet.common.protocol.S3Row;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// The objects of a bucket, for both versions of the operation.
final class ObjectList {
  private final ObjectsQuery query;
  private final PageTokens tokens;
  private final ObjectPath bucket;
  private final ListingScope scope;

  ObjectList(ObjectsQuery query, PageTokens tokens, ObjectPath bucket) {
    this.query = query;
    this.tokens = tokens;
    this.bucket = bucket;
    // The position of a continued page takes precedence over `start-after`.
    String position = tokens.position(bucket, query.token().orElse(""));
    this.scope = query.keys().after(position.isEmpty() ? query.after().orElse("") : position);
  }

  Document write(PageReader reader, PageReader.Source source, Owner owner)
      throws InterruptedException {
    KeySelection keys = query.keys();
    Page page = reader.read(scope, "", keys.max(), source);
    Document out = new Document("ListBucketResult", keys.encodes());
    out.xml().element("Name", String.valueOf(bucket.container()));
    out.name("Prefix", keys.prefix());
    if (query.isV2()) {
      beginSecond(out, page);
    } else {
      beginFirst(out, page);
    }
    out.limits(keys, page);
    for (S3Row row : page.rows()) {
      if (!row.isPrefix()) {
        content(out, row);
        if (query.showsOwners()) {
          out.owner(owner);
        }
        out.xml().element("StorageClass", row.shownClass()).end();
      }
    }
    return out.commonPrefixes(page);
  }

  /// ListObjects without a delimiter names no next marker: clients continue after the last key.
  private void beginFirst(Document out, Page page) {
    out.name("Marker", query.after().orElse(""));
    if (page.isTruncated() && !query.keys().delimiter().isEmpty()) {
      out.name("NextMarker", page.last().name());
    }
  }

  private void beginSecond(Document out, Page page) {
    query.after().ifPresent(after -> out.name("StartAfter", after));
    query.token().ifPresent(token -> out.xml().element("ContinuationToken", token));
    if (page.isTruncated()) {
      out.xml().element("NextContinuationToken", tokens.issue(bucket, page.last().name()));
    }
    out.xml().element("KeyCount", page.rows().size());
  }

  private static void content(Document out, S3Row row) {
    XmlWriter xml = out.xml().start("Contents");
    out.name("Key", row.name());
    xml.element("LastModified", S3Dates.format(row.modified()))
        .element("ETag", row.etag())
        .element("Size", row.bytes());
  }
}
