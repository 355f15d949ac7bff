package org.martlet.storageservice.attach;

import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.Source;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ListingPart;

/// The listings of a source and of this cluster's container servers.
record ClusterSides(AttachedBucket bucket, LocalRows rows, RowForm form, boolean ofVersions)
    implements Sides {
  @Override
  public VersionPage there(String prefix, String delimiter, VersionMarker after, int limit)
      throws InterruptedException {
    BucketImport of = bucket.of();
    return bucket
        .shared()
        .reads
        .ask(
            of,
            source -> {
              if (ofVersions) {
                return source.versions(of.bucket(), prefix, delimiter, after, limit);
              }
              ObjectPage page = source.objects(of.bucket(), prefix, delimiter, after.name(), limit);
              return new VersionPage(
                  page.objects(), page.prefixes(), page.next().map(VersionMarker::after));
            });
  }

  @Override
  public VersionPage versionsOf(String name, VersionMarker after) throws InterruptedException {
    return bucket.versionsOf(name, after, Source.MAX_PAGE);
  }

  @Override
  public List<Row> here(ListingPart part, String after) throws InterruptedException {
    return rows.rows(part.query() + (ofVersions ? ListingPager.versionsAfter(after) : ""), form);
  }

  @Override
  public List<KnownName> known(ListingPart from) throws InterruptedException {
    return rows.known(from, ofVersions);
  }

  @Override
  public Optional<VersionId> locate(ListedVersion version) throws InterruptedException {
    return bucket.locate(rows.like().path(), version);
  }
}
