package org.martlet.proxyserver.s3.settings;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.encryption.EncryptionHeaders;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.BucketEncryption.Mode;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;

/// Reads and changes how a bucket encrypts new objects: `?encryption`.
///
/// - Rights: the caller of this class checks them.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class EncryptionSetting {
  private static final String ROOT = "ServerSideEncryptionConfiguration";
  private static final String RULE = "Rule";
  private static final String DEFAULT = "ApplyServerSideEncryptionByDefault";
  private static final String ALGORITHM = "SSEAlgorithm";
  private static final String KEY = "KMSMasterKeyID";
  private static final String BUCKET_KEY = "BucketKeyEnabled";
  private static final String BLOCKED = "BlockedEncryptionTypes";
  private static final String TYPE = "EncryptionType";
  private static final Set<String> TYPES = Set.of("NONE", BucketEncryption.SSE_C);

  private static final XmlShape SHAPE =
      parent(
          ROOT,
          parent(
              RULE,
              parent(DEFAULT, leaf(ALGORITHM), leaf(KEY)),
              leaf(BUCKET_KEY),
              parent(BLOCKED, leaf(TYPE).repeated())));

  private final Containers containers;
  private final EncryptionOffer offer;

  public EncryptionSetting(Containers containers, EncryptionOffer offer) {
    this.containers = containers;
    this.offer = offer;
  }

  /// GetBucketEncryption. Without a default of the bucket's own, it shows the cluster's.
  public Response read(Caller caller, ObjectPath bucket) throws InterruptedException {
    BucketEncryption stored = BucketEncryption.of(containers.fresh(caller, bucket));
    Optional<String> algorithm = offer.defaultOf(stored);
    if (algorithm.isEmpty() && stored.blockedTypes().isEmpty()) {
      throw Settings.missing(ErrorCode.SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND, bucket);
    }
    XmlWriter out = XmlWriter.answer(ROOT).start(RULE);
    if (algorithm.isPresent()) {
      out.start(DEFAULT).element(ALGORITHM, algorithm.get());
      stored.kmsKeyId().ifPresent(id -> out.element(KEY, id));
      out.end();
    }
    out.element(BUCKET_KEY, Boolean.toString(stored.hasBucketKey()));
    if (!stored.blockedTypes().isEmpty()) {
      out.start(BLOCKED);
      stored.blockedTypes().forEach(type -> out.element(TYPE, type));
      out.end();
    }
    return out.response();
  }

  /// PutBucketEncryption.
  public Response put(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    XmlElement rule = new XmlReader().read(document, SHAPE).required(RULE);
    Optional<XmlElement> byDefault = rule.child(DEFAULT);
    Mode asked = byDefault.map(EncryptionSetting::mode).orElse(Mode.NONE);
    Optional<String> keyId = byDefault.flatMap(one -> one.textOf(KEY)).filter(id -> !id.isEmpty());
    if (keyId.isPresent() && asked != Mode.KMS) {
      throw S3Errors.invalidArgument(
          KEY, keyId.get(), KEY + " belongs only to aws:kms: leave it out.");
    }
    List<String> blocked = blocked(rule);
    boolean hasBucketKey = rule.isTrue(BUCKET_KEY);
    // No key is made for a bucket that does not exist.
    containers.fresh(caller, bucket);
    Mode mode = offer.forBucket(bucket, asked, keyId);
    containers.update(
        caller, bucket, new BucketEncryption(mode, keyId, hasBucketKey, blocked).stored());
    return Response.empty(200);
  }

  private static Mode mode(XmlElement byDefault) {
    String algorithm = byDefault.textOf(ALGORITHM).orElse("");
    EncryptionHeaders.refuseDualLayer(algorithm);
    return switch (algorithm) {
      case BucketEncryption.AES256 -> Mode.SERVER_KEY;
      case BucketEncryption.AWS_KMS -> Mode.KMS;
      default -> throw malformed(ALGORITHM + " must be AES256 or aws:kms.");
    };
  }

  private static List<String> blocked(XmlElement rule) {
    List<String> types = rule.child(BLOCKED).map(all -> all.textsOf(TYPE)).orElse(List.of());
    if (!TYPES.containsAll(types)) {
      throw malformed(TYPE + " must be NONE or SSE-C.");
    }
    return types.stream().distinct().toList();
  }

  private static S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_XML, text);
  }

  /// DeleteBucketEncryption. Stored objects stay encrypted.
  public Response delete(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(caller, bucket, BucketEncryption.UNSET.stored());
    return Response.empty(204);
  }
}
