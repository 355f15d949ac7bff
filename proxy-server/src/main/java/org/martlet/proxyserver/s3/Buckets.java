package org.martlet.proxyserver.s3;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;
import static org.martlet.proxyserver.s3.xml.XmlShape.unsupported;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.s3.acl.Access;
import org.martlet.proxyserver.s3.acl.AclFields;
import org.martlet.proxyserver.s3.acl.Grantees;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lock.LockSetting;
import org.martlet.proxyserver.s3.settings.OwnershipSetting;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ContainerLookup;
import org.martlet.storageservice.container.ContainerTags;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.ConditionKey;

/// CreateBucket, HeadBucket and DeleteBucket. A bucket is a container of the
/// account that the request was signed for.
final class Buckets {
  /// Each part between dots begins and ends as the whole does: names may become host names.
  private static final Pattern REGION_NAME = Pattern.compile("[A-Za-z0-9-]{1,64}");

  private static final String STORAGE_POLICY = "X-Storage-Policy";
  private static final String LOCATION = "LocationConstraint";
  private static final String REGION = "x-amz-bucket-region";

  private static final XmlShape SHAPE =
      parent(
          "CreateBucketConfiguration",
          leaf(LOCATION),
          parent("Tags", TagRules.TAG.repeated()),
          unsupported("Location", "there are no directory buckets"),
          unsupported("Bucket", "there are no directory buckets"));

  /// Amazon's region in which owners may create a bucket again.
  private static final String FORGIVING = "us-east-1";

  private final Containers containers;
  private final BucketNames names;
  private final Grantees grantees;
  private final String region;

  Buckets(Containers containers, BucketNames names, Grantees grantees, String region) {
    this.containers = containers;
    this.names = names;
    this.grantees = grantees;
    this.region = region;
  }

  Response create(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    String name = String.valueOf(bucket.container());

    if (!BucketName.isValid(name)) {
      throw new S3Exception(ErrorCode.INVALID_BUCKET_NAME, BucketName.RULE)
          .with("BucketName", name);
    }
    byte[] body = request.document();
    ContainerLookup lookup = containers.lookUp(request.caller(), bucket);
    ContainerInfo before = lookup.info();
    if (before.exists() && !region.equals(FORGIVING)) {
      throw notNew(bucket);
    }
    Optional<Access> access = AclFields.ofBucket(request.headers(), AclRequests.owner(request));
    // Creating a bucket includes the right to ask for the access that new buckets have anyway.
    if (access.isPresent() && (hasAcl(before) || access.get().isOpen())) {
      Effect.ofAcls(bucket, access.get().read(), access.get().write())
          .forEach(effect -> request.caller().must(effect, before));
      grantees.mustExist(access.get());
    }
    if (wantsLock(request)) {
      request.caller().must(Effect.of(Action.PUT_BUCKET_VERSIONING, bucket), before);
      request.caller().must(Effect.of(Action.PUT_BUCKET_OBJECT_LOCK_CONFIGURATION, bucket), before);
    }
    Headers settings = new Headers();
    OwnershipSetting.add(request.headers(), access, settings);
    Optional<XmlElement> wanted = configuration(body);
    Tags tags =
        wanted
            .flatMap(document -> document.child("Tags"))
            .map(TagRules::ofNewBucket)
            .orElse(Tags.NONE);
    String location = wanted.flatMap(document -> document.textOf(LOCATION)).orElse("");
    mustAllow(request, before, location.split(":", -1)[0], tags);
    if (!tags.isEmpty()) {
      settings.addAll(ContainerTags.attributes(tags));
    }
    Optional<StoragePolicy> policy = policy(request, location);
    Headers attributes = access.map(Access::attributes).orElseGet(Headers::new);
    if (before.exists()) {
      mustMatch(request, before, settings, access);
      if (policy.filter(named -> named.index() != before.bodyPolicy()).isPresent()) {
        throw differs(
            request,
            "it has another storage policy. X-Change-Storage-Policy in Swift's API changes that");
      }
      containers.putAgain(request.caller(), bucket, attributes);
    } else {
      if (wantsLock(request)) {
        LockSetting.begin(attributes);
      }
      attributes.addAll(settings);
      claim(request, bucket);
      boolean isNew =
          containers.put(request.caller(), bucket, attributes, policy, Optional.of(lookup));
      if (!isNew && !region.equals(FORGIVING)) {
        throw notNew(bucket);
      }
    }
    return Response.empty(200, Headers.of("Location", "/" + name));
  }

  /// The storage policy that the request names: as in Swift's API, or as at Ceph after a colon in
  /// the location.
  private Optional<StoragePolicy> policy(S3Request request, String location) {
    Optional<String> header = Optional.ofNullable(request.headers().get(STORAGE_POLICY));
    if (location.contains(":")) {
      String name = location.substring(location.indexOf(':') + 1);
      Optional<StoragePolicy> policy = containers.offeredPolicy(name);
      if (policy.isEmpty() || !header.orElse(name).equalsIgnoreCase(name)) {
        throw new S3Exception(
                ErrorCode.INVALID_LOCATION_CONSTRAINT,
                "After the colon, name a storage policy of /info, and no other one in "
                    + STORAGE_POLICY
                    + ".")
            .with(LOCATION, location);
      }
      return policy;
    }
    Optional<StoragePolicy> policy = header.flatMap(containers::offeredPolicy);
    if (policy.isEmpty() && !header.orElse("").isEmpty()) {
      throw S3Errors.invalidArgument(
          STORAGE_POLICY, header.get(), STORAGE_POLICY + " must name a storage policy of /info.");
    }
    return policy;
  }

  private static boolean hasAcl(ContainerInfo bucket) {
    return bucket.readAcl() != null || bucket.writeAcl() != null;
  }

  private static boolean wantsLock(S3Request request) {
    return request.headers().getOr("x-amz-bucket-object-lock-enabled", "").equalsIgnoreCase("true");
  }

  /// Creating a bucket again changes nothing but its ACL, and that only if the request has one.
  /// Amazon would make the bucket private; here that would also end what Swift's API has granted.
  /// So a request fails if the bucket is not as it says.
  private static void mustMatch(
      S3Request request, ContainerInfo bucket, Headers settings, Optional<Access> access) {
    if (wantsLock(request) && ObjectLockConfiguration.of(bucket).isEmpty()) {
      throw differs(request, "it has no Object Lock. PutObjectLockConfiguration changes that");
    }
    if (access.isEmpty() && hasAcl(bucket)) {
      throw differs(request, "it has an ACL. PutBucketAcl changes that");
    }
    for (String name : settings.names()) {
      if (!settings.getOr(name, "").equals(Objects.requireNonNullElse(bucket.header(name), ""))) {
        throw differs(
            request,
            "it has other tags or ownership controls. PutBucketTagging and"
                + " PutBucketOwnershipControls change them");
      }
    }
  }

  private static S3Exception differs(S3Request request, String difference) {
    return new S3Exception(
            ErrorCode.BUCKET_ALREADY_OWNED_BY_YOU,
            "You already own this bucket, and " + difference + ".")
        .with("BucketName", String.valueOf(request.bucket().container()));
  }

  private static S3Exception notNew(ObjectPath bucket) {
    return new S3Exception(ErrorCode.BUCKET_ALREADY_OWNED_BY_YOU)
        .with("BucketName", String.valueOf(bucket.container()));
  }

  private void claim(S3Request request, ObjectPath bucket) throws InterruptedException {
    ErrorCode refusal =
        switch (names.claim(request.caller(), bucket)) {
          case YES -> null;
          case TAKEN -> ErrorCode.BUCKET_ALREADY_EXISTS;
          case CONTESTED -> ErrorCode.OPERATION_ABORTED;
        };
    if (refusal != null) {
      throw new S3Exception(refusal).with("BucketName", String.valueOf(bucket.container()));
    }
  }

  private static Optional<XmlElement> configuration(byte[] document) {
    return document.length == 0
        ? Optional.empty()
        : Optional.of(new XmlReader().read(document, SHAPE));
  }

  /// The document may name any region: clients send the one that they sign with, or guess one.
  private static void mustAllow(
      S3Request request, ContainerInfo before, String location, Tags tags) {
    if (!location.isEmpty() && !REGION_NAME.matcher(location).matches()) {
      throw new S3Exception(ErrorCode.INVALID_LOCATION_CONSTRAINT).with(LOCATION, location);
    }
    Effect creation = Effect.of(Action.CREATE_BUCKET, request.bucket()).withTags(tags);
    request
        .caller()
        .must(
            location.isEmpty() ? creation : creation.with(ConditionKey.LOCATION, location), before);
  }

  Response head(S3Request request) {
    existing(request);
    return Response.empty(200, Headers.of(REGION, region));
  }

  /// The bucket's settings and counts.
  ContainerInfo existing(S3Request request) {
    ObjectPath bucket = request.bucket();
    ContainerInfo info = containers.info(bucket);

    if (!info.exists()) {
      throw new S3Exception(ErrorCode.NO_SUCH_BUCKET)
          .with("BucketName", String.valueOf(bucket.container()));
    }
    return info;
  }

  Response delete(S3Request request) throws InterruptedException {

    containers.delete(request.caller(), request.bucket());
    return Response.empty(204, new Headers());
  }
}
