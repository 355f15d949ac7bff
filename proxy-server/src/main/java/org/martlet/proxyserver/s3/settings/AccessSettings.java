package org.martlet.proxyserver.s3.settings;

import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.PublicAccessBlock;
import org.martlet.storageservice.policy.minio.MinioPolicy;

/// Reads and changes a bucket's policy and its public access block.
///
/// - Rights: the caller of this class checks them.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class AccessSettings {
  private static final String BLOCK = "PublicAccessBlockConfiguration";

  /// The four switches of a public access block.
  public static final List<String> BLOCKED =
      List.of("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets");

  private static final XmlShape SHAPE =
      parent(BLOCK, BLOCKED.stream().map(XmlShape::leaf).toArray(XmlShape[]::new));

  private final Containers containers;

  public AccessSettings(Containers containers) {
    this.containers = containers;
  }

  private BucketRules rules(Caller caller, ObjectPath bucket) throws InterruptedException {
    return containers.fresh(caller, bucket).rules();
  }

  /// GetBucketPolicy.
  public Response policy(Caller caller, ObjectPath bucket) throws InterruptedException {
    byte[] text = existing(caller, bucket).text().getBytes(StandardCharsets.UTF_8);
    return new Response(200, Headers.of("Content-Type", "application/json"), Body.of(text));
  }

  private BucketPolicy existing(Caller caller, ObjectPath bucket) throws InterruptedException {
    return rules(caller, bucket)
        .policy()
        .orElseThrow(() -> Settings.missing(ErrorCode.NO_SUCH_BUCKET_POLICY, bucket));
  }

  /// PutBucketPolicy.
  public Response putPolicy(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    String text = PercentCoding.utf8(document);
    if (text == null) {
      throw new S3Exception(ErrorCode.MALFORMED_POLICY, "The policy is not UTF-8.");
    }
    if (MinioPolicy.isEmpty(text)) {
      // So MinIO's clients make a bucket private.
      return deletePolicy(caller, bucket);
    }
    BucketRules rules = rules(caller, bucket);
    Headers fields;
    boolean isPublic;
    try {
      BucketPolicy policy = PolicyReader.read(text, bucket);
      isPublic = policy.isPublic();
      fields = BucketRules.fields(Optional.of(policy));
    } catch (IllegalArgumentException e) {
      throw new S3Exception(ErrorCode.MALFORMED_POLICY, String.valueOf(e.getMessage()));
    }
    if (isPublic && rules.blocked().blockPolicy()) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "The bucket policy is public, which the bucket's public access block forbids.");
    }
    containers.update(caller, bucket, fields);
    return Response.empty(204);
  }

  /// DeleteBucketPolicy.
  public Response deletePolicy(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(caller, bucket, BucketRules.fields(Optional.empty()));
    return Response.empty(204);
  }

  /// GetBucketPolicyStatus.
  public Response policyStatus(Caller caller, ObjectPath bucket) throws InterruptedException {
    // Amazon's manual has capitals, but boto3 takes only "true" for true.
    boolean isPublic = existing(caller, bucket).isPublic();
    return XmlWriter.answer("PolicyStatus").element("IsPublic", isPublic).response();
  }

  /// GetPublicAccessBlock.
  public Response block(Caller caller, ObjectPath bucket) throws InterruptedException {
    PublicAccessBlock block =
        rules(caller, bucket)
            .block()
            .orElseThrow(
                () ->
                    Settings.missing(ErrorCode.NO_SUCH_PUBLIC_ACCESS_BLOCK_CONFIGURATION, bucket));
    return XmlWriter.answer(BLOCK)
        .element(BLOCKED.get(0), block.blockAcls())
        .element(BLOCKED.get(1), block.ignoreAcls())
        .element(BLOCKED.get(2), block.blockPolicy())
        .element(BLOCKED.get(3), block.restrict())
        .response();
  }

  /// PutPublicAccessBlock.
  public Response putBlock(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    XmlElement wanted = new XmlReader().read(document, SHAPE);
    PublicAccessBlock block =
        new PublicAccessBlock(
            wanted.isTrue(BLOCKED.get(0)),
            wanted.isTrue(BLOCKED.get(1)),
            wanted.isTrue(BLOCKED.get(2)),
            wanted.isTrue(BLOCKED.get(3)));
    containers.update(caller, bucket, BucketRules.blockField(Optional.of(block)));
    return Response.empty(200);
  }

  /// DeletePublicAccessBlock.
  public Response deleteBlock(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(caller, bucket, BucketRules.blockField(Optional.empty()));
    return Response.empty(204);
  }
}
