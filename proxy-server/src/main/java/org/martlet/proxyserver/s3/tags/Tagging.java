package org.martlet.proxyserver.s3.tags;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerTags;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.ObjectVersions;

/// Reads and changes tags: `GET`, `PUT` and `DELETE` with `?tagging`.
///
/// - Rights: the service checks those to objects, the calling class those to buckets.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class Tagging {
  private final ObjectTags objects;
  private final ContainerTags buckets;

  public Tagging(ObjectTags objects, ContainerTags buckets) {
    this.objects = objects;
    this.buckets = buckets;
  }

  /// GetObjectTagging.
  ///
  /// @param version empty for the current one
  public Response ofObject(Caller caller, ObjectPath object, Optional<String> version)
      throws InterruptedException {
    ObjectTags.Tagged found = objects.read(caller, object, version);
    return document(found.tags()).response(200, headers(found));
  }

  /// PutObjectTagging.
  ///
  /// @param version empty for the current one
  public Response setOfObject(
      Caller caller, ObjectPath object, Optional<String> version, byte[] document)
      throws InterruptedException {
    Tags tags = TagRules.read(document, TagRules.MAX_OF_OBJECT);
    return Response.empty(200, headers(objects.replace(caller, object, version, tags)));
  }

  /// DeleteObjectTagging.
  ///
  /// @param version empty for the current one
  public Response removeOfObject(Caller caller, ObjectPath object, Optional<String> version)
      throws InterruptedException {
    return Response.empty(204, headers(objects.remove(caller, object, version)));
  }

  private static Headers headers(ObjectTags.Tagged tagged) {
    return tagged.version().equals(ObjectVersions.UNVERSIONED)
        ? new Headers()
        : Headers.of("x-amz-version-id", tagged.version());
  }

  /// GetBucketTagging.
  public Response ofBucket(Caller caller, ObjectPath bucket) throws InterruptedException {
    Tags tags = buckets.read(caller, bucket);
    if (tags.isEmpty()) {
      throw new S3Exception(ErrorCode.NO_SUCH_TAG_SET)
          .with("BucketName", String.valueOf(bucket.container()));
    }
    return document(tags).response();
  }

  /// PutBucketTagging.
  public Response setOfBucket(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    buckets.replace(caller, bucket, TagRules.ofBucket(document));
    return Response.empty(204);
  }

  /// DeleteBucketTagging.
  public Response removeOfBucket(Caller caller, ObjectPath bucket) throws InterruptedException {
    buckets.replace(caller, bucket, Tags.NONE);
    return Response.empty(204);
  }

  private static XmlWriter document(Tags tags) {
    XmlWriter out = XmlWriter.answer("Tagging").start("TagSet");
    tags.values()
        .forEach(
            (key, value) -> out.start("Tag").element("Key", key).element("Value", value).end());
    return out;
  }
}
