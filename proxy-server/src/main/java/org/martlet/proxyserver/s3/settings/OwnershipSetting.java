package org.martlet.proxyserver.s3.settings;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.s3.acl.Access;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;

/// Reads and changes whether a bucket allows ACLs: `?ownershipControls`.
///
/// Objects always belong to the bucket's account. So `BucketOwnerPreferred` and `ObjectWriter` both
/// mean that ACLs count, as they do without the setting.
///
/// - Rights: the caller of this class checks them.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class OwnershipSetting {
  private static final String FIELD = "x-amz-object-ownership";
  private static final String ROOT = "OwnershipControls";
  private static final String VALUE = "ObjectOwnership";
  private static final List<String> VALUES =
      List.of(ContainerInfo.NO_ACLS, "BucketOwnerPreferred", "ObjectWriter");

  private static final XmlShape SHAPE = parent(ROOT, parent("Rule", leaf(VALUE)));

  private final Containers containers;

  public OwnershipSetting(Containers containers) {
    this.containers = containers;
  }

  /// GetBucketOwnershipControls.
  public Response read(Caller caller, ObjectPath bucket) throws InterruptedException {
    @Nullable String value = containers.fresh(caller, bucket).header(ListingAttributes.OWNERSHIP);
    if (value == null) {
      throw Settings.missing(ErrorCode.OWNERSHIP_CONTROLS_NOT_FOUND, bucket);
    }
    return XmlWriter.answer(ROOT).start("Rule").element(VALUE, value).end().response();
  }

  /// PutBucketOwnershipControls.
  public Response put(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    XmlElement wanted = new XmlReader().read(document, SHAPE);
    Optional<String> value = wanted.child("Rule").flatMap(rule -> rule.textOf(VALUE));
    if (value.filter(VALUES::contains).isEmpty()) {
      throw new S3Exception(
          ErrorCode.MALFORMED_XML,
          ROOT + " needs one Rule with an " + VALUE + " of " + String.join(", ", VALUES) + ".");
    }
    ContainerInfo info = containers.fresh(caller, bucket);
    check(value.get(), info.readAcl() != null || info.writeAcl() != null);
    containers.update(caller, bucket, Headers.of(ListingAttributes.OWNERSHIP, value.get()));
    return Response.empty(200);
  }

  /// DeleteBucketOwnershipControls.
  public Response delete(Caller caller, ObjectPath bucket) throws InterruptedException {
    containers.update(caller, bucket, Headers.of(ListingAttributes.OWNERSHIP, ""));
    return Response.empty(204);
  }

  /// Adds to a new bucket what CreateBucket asks for.
  ///
  /// @param access that the same request gives to others
  public static void add(Headers request, Optional<Access> access, Headers attributes) {
    String value = request.getOr(FIELD, "");
    if (value.isEmpty()) {
      return;
    }
    if (!VALUES.contains(value)) {
      throw S3Errors.invalidArgument(
          FIELD, value, FIELD + " must be " + String.join(", ", VALUES) + ".");
    }
    check(value, access.filter(Access::isOpen).isPresent());
    attributes.set(ListingAttributes.OWNERSHIP, value);
  }

  private static void check(String value, boolean hasAcl) {
    if (hasAcl && value.equals(ContainerInfo.NO_ACLS)) {
      throw new S3Exception(ErrorCode.INVALID_BUCKET_ACL_WITH_OBJECT_OWNERSHIP);
    }
  }
}
