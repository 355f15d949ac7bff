package org.martlet.proxyserver.s3.listing;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.S3Dates;
import org.martlet.common.protocol.S3Row;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.object.ObjectVersions;

/// All versions and delete markers of a bucket's objects; for each key, the newest first.
final class VersionList {
  private final VersionsQuery query;
  private final ObjectPath bucket;
  private final ListingScope scope;
  private final String version;

  VersionList(VersionsQuery query, ObjectPath bucket, ForeignIds ids) {
    this.query = query;
    this.bucket = bucket;
    this.scope = query.keys().after(query.keyMarker());
    this.version = query.after(bucket, ids);
  }

  Document write(PageReader reader, PageReader.Source source, Owner owner)
      throws InterruptedException {
    KeySelection keys = query.keys();
    Page page = reader.read(scope, scope.isMarkerKept() ? version : "", keys.max(), source);
    Document out = new Document("ListVersionsResult", keys.encodes());
    out.xml().element("Name", String.valueOf(bucket.container()));
    out.name("Prefix", keys.prefix()).name("KeyMarker", query.keyMarker());
    out.xml().element("VersionIdMarker", query.versionMarker().get());
    if (page.isTruncated()) {
      out.name("NextKeyMarker", page.last().name());
      if (!page.last().isPrefix()) {
        out.xml().element("NextVersionIdMarker", marker(page));
      }
    }
    out.limits(keys, page);
    for (S3Row row : page.rows()) {
      if (!row.isPrefix()) {
        version(out, row, owner);
      }
    }
    return out.commonPrefixes(page);
  }

  /// The place after the last version of a page. An id tells its place even when the version is
  /// gone; `null` does not, and then stands for the place before the newest version. So where
  /// `null` is not the latest, the marker is the moment just after the next older version.
  private static String marker(Page page) {
    S3Row last = page.last();
    if (!last.version().equals(ObjectVersions.UNVERSIONED) || last.isLatest()) {
      return last.version();
    }
    Timestamp older =
        page.next()
            .filter(next -> next.name().equals(last.name()))
            .map(next -> Timestamp.parse(next.version()))
            .orElse(Timestamp.ZERO);
    return new Timestamp(older.ticks(), older.offset() + 1).internal();
  }

  private static void version(Document out, S3Row row, Owner owner) {
    out.xml().start(row.isDeletion() ? "DeleteMarker" : "Version");
    out.name("Key", row.name())
        .xml()
        .element("VersionId", row.shownVersion())
        .element("IsLatest", row.isLatest())
        .element("LastModified", S3Dates.format(row.modified()));
    if (!row.isDeletion()) {
      out.xml()
          .element("ETag", row.etag())
          .element("Size", row.bytes())
          .element("StorageClass", row.shownClass());
    }
    out.owner(owner).xml().end();
  }
}
