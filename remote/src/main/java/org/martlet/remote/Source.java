package org.martlet.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;

/// One account of another object store. It can only be read.
///
/// - Order: names are in the order of their UTF-8 bytes; a name's versions are newest first.
/// - Errors: [SourceFault], after a few attempts if the source throttles or fails.
/// - Threads: any; blocks.
public interface Source {
  /// The most entries of a page.
  int MAX_PAGE = 1000;

  /// The API by which a source is read.
  enum Api {
    S3,
    SWIFT
  }

  Api api();

  /// The accounts that the credentials are known to reach, such as `AUTH_test`; this one is first.
  /// S3 has none. Swift cannot list its accounts, so an administrator may reach more.
  List<String> accounts() throws SourceFault;

  /// Another account of the same Swift, with the same credentials. S3 returns itself.
  Source account(String name);

  /// The headers of Swift's account, such as its ACL and TempURL keys; none for S3.
  Headers accountHeaders() throws SourceFault;

  /// The next buckets by name. Only an empty list is the end.
  ///
  /// @param after empty for the first ones
  List<SourceBucket> buckets(String after) throws SourceFault;

  /// The headers of a bucket's HEAD. In Swift, they are all of a container's settings.
  Headers bucketHeaders(String bucket) throws SourceFault;

  /// A setting of an S3 bucket as the source sends it; empty if it is not set or not implemented.
  Optional<String> setting(String bucket, BucketSetting setting) throws SourceFault;

  /// A page of current objects, without version ids.
  ///
  /// @param delimiter empty for none
  /// @param after a name or common prefix, which is not repeated; empty for the first page
  /// @param limit 1 to [#MAX_PAGE]
  ObjectPage objects(String bucket, String prefix, String delimiter, String after, int limit)
      throws SourceFault;

  /// A page of versions and delete markers. A name may go on in the next page. A source without
  /// versioning shows each object as the version [ListedVersion#NULL].
  VersionPage versions(
      String bucket, String prefix, String delimiter, VersionMarker after, int limit)
      throws SourceFault;

  /// A page of the versions of exactly one name.
  default VersionPage versionsOf(String bucket, String name, VersionMarker after, int limit)
      throws SourceFault {
    VersionPage page = versions(bucket, name, "", after, limit);
    List<ListedVersion> own =
        page.versions().stream().filter(version -> version.name().equals(name)).toList();
    return new VersionPage(
        own, List.of(), page.next().filter(next -> own.size() == page.versions().size()));
  }

  /// Describes a version, mostly by one request.
  SourceVersion describe(ObjectRef object) throws SourceFault;

  /// Describes a version and opens its body, in the same way.
  ///
  /// @param range within the body; empty for all of it
  Download open(ObjectRef object, Optional<ByteRange> range) throws SourceFault;

  /// The tags. It costs a request only if the version may have some.
  Map<String, String> tags(SourceVersion version) throws SourceFault;

  /// False if a bucket's objects are known to have no ACLs. It asks only once in a while.
  boolean hasAcls(String bucket) throws SourceFault;

  /// The ACL; empty where objects have none. It costs a request only where they can have one.
  Optional<SourceAcl> acl(SourceVersion version) throws SourceFault;

  /// Tries whether a request without credentials may read an object, or list the bucket if the name
  /// is empty. No setting tells that: a block on the account or a proxy can overrule them all.
  ///
  /// @param headers of that request
  boolean allowsAnonymous(ObjectRef object, Headers headers) throws SourceFault;

  /// Returns if the remote's key may read the locks in this version's bucket. S3 hides them from
  /// other keys without an error. It asks only once in a while.
  void mustShowLocks(SourceVersion version) throws SourceFault;

  /// The parts of a multipart upload in order, whose sizes add up to the version's. Empty, without
  /// a request, for other objects; and empty if the source does not tell the sizes.
  List<SourcePart> parts(SourceVersion version) throws SourceFault;

  /// MinIO has ETags that only look like digests, and objects that it does not list.
  boolean isMinio();

  /// The ZIP archive of one of MinIO's exports, without the remote's own secret; empty if the
  /// source is no MinIO.
  Optional<byte[]> export(MinioExport export) throws SourceFault;
}
