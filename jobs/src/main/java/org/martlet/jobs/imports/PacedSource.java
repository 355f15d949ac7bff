package org.martlet.jobs.imports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.Download;
import org.martlet.remote.MinioExport;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;

/// A source whose bodies keep to a rate.
record PacedSource(Source source, Throttle throttle) implements Source {
  @Override
  public Download open(ObjectRef object, Optional<ByteRange> range) throws SourceFault {
    Download download = source.open(object, range);
    return new Download(download.version(), throttle.paced(download.body()));
  }

  @Override
  public Source account(String name) {
    return new PacedSource(source.account(name), throttle);
  }

  @Override
  public Api api() {
    return source.api();
  }

  @Override
  public List<String> accounts() throws SourceFault {
    return source.accounts();
  }

  @Override
  public Headers accountHeaders() throws SourceFault {
    return source.accountHeaders();
  }

  @Override
  public List<SourceBucket> buckets(String after) throws SourceFault {
    return source.buckets(after);
  }

  @Override
  public Headers bucketHeaders(String bucket) throws SourceFault {
    return source.bucketHeaders(bucket);
  }

  @Override
  public Optional<String> setting(String bucket, BucketSetting setting) throws SourceFault {
    return source.setting(bucket, setting);
  }

  @Override
  public ObjectPage objects(String bucket, String prefix, String delimiter, String after, int limit)
      throws SourceFault {
    return source.objects(bucket, prefix, delimiter, after, limit);
  }

  @Override
  public VersionPage versions(
      String bucket, String prefix, String delimiter, VersionMarker after, int limit)
      throws SourceFault {
    return source.versions(bucket, prefix, delimiter, after, limit);
  }

  @Override
  public VersionPage versionsOf(String bucket, String name, VersionMarker after, int limit)
      throws SourceFault {
    return source.versionsOf(bucket, name, after, limit);
  }

  @Override
  public SourceVersion describe(ObjectRef object) throws SourceFault {
    return source.describe(object);
  }

  @Override
  public Map<String, String> tags(SourceVersion version) throws SourceFault {
    return source.tags(version);
  }

  @Override
  public boolean hasAcls(String bucket) throws SourceFault {
    return source.hasAcls(bucket);
  }

  @Override
  public Optional<SourceAcl> acl(SourceVersion version) throws SourceFault {
    return source.acl(version);
  }

  @Override
  public boolean allowsAnonymous(ObjectRef object, Headers headers) throws SourceFault {
    return source.allowsAnonymous(object, headers);
  }

  @Override
  public void mustShowLocks(SourceVersion version) throws SourceFault {
    source.mustShowLocks(version);
  }

  @Override
  public List<SourcePart> parts(SourceVersion version) throws SourceFault {
    return source.parts(version);
  }

  @Override
  public boolean isMinio() {
    return source.isMinio();
  }

  @Override
  public Optional<byte[]> export(MinioExport export) throws SourceFault {
    return source.export(export);
  }
}
