package org.martlet.proxyserver.s3.settings;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;
import static org.martlet.proxyserver.s3.xml.XmlShape.unsupported;

import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.object.ContainerVersioning;

/// Shows the settings of a bucket: `GET` with a sub-resource such as `?versioning`.
///
/// Tools like Terraform read every setting before they change one. For a setting that does not
/// exist here, the answer is Amazon's for one that was never set: tools take that as "none", but
/// `NotImplemented` as a failure.
///
/// - Rights: the caller of this class checks them.
/// - Errors: an [S3Exception] if nothing is set; a `Failure` of the service, `MISSING` where there
///   is no such bucket.
/// - Threads: any; blocks.
public final class Settings {
  /// Amazon's first region, for which answers have an empty name.
  private static final String NAMELESS = "us-east-1";

  private static final String LOGGING = "BucketLoggingStatus";
  private static final String PAYMENT = "RequestPaymentConfiguration";
  private static final String PAYER = "BucketOwner";
  private static final XmlShape NO_LOGGING =
      parent(LOGGING, unsupported("LoggingEnabled", "buckets have no access logs of their own"));
  private static final XmlShape WHO_PAYS = parent(PAYMENT, leaf("Payer"));

  private final Containers containers;
  private final String region;

  /// @param region the region shown for all buckets, e.g. `us-east-1`
  public Settings(Containers containers, String region) {
    this.containers = containers;
    this.region = region;
  }

  /// Shows a setting of a bucket.
  public Response ofBucket(Caller caller, ObjectPath bucket, S3Operation operation)
      throws InterruptedException {
    ContainerInfo info = containers.fresh(caller, bucket);
    return switch (operation) {
      case GET_BUCKET_LOCATION -> location();
      case GET_BUCKET_VERSIONING -> versioning(ContainerVersioning.of(info));
      case GET_BUCKET_ACCELERATE_CONFIGURATION ->
          XmlWriter.answer("AccelerateConfiguration").response();
      case GET_BUCKET_LOGGING -> XmlWriter.answer(LOGGING).response();
      case GET_BUCKET_REQUEST_PAYMENT ->
          XmlWriter.answer(PAYMENT).element("Payer", PAYER).response();

      default -> throw new IllegalArgumentException(operation.text());
    };
  }

  /// Accepts a request that asks for what is always so here: Terraform sends such requests when it
  /// removes a setting.
  ///
  /// @param document reads the request's body
  /// @throws S3Exception `NotImplemented` for all other changes
  public Response change(
      Caller caller, ObjectPath bucket, S3Operation operation, Supplier<byte[]> document)
      throws InterruptedException {
    boolean isSo =
        switch (operation) {
          case PUT_BUCKET_LOGGING ->
              new XmlReader().read(document.get(), NO_LOGGING).children().isEmpty();
          case PUT_BUCKET_REQUEST_PAYMENT ->
              new XmlReader()
                  .read(document.get(), WHO_PAYS)
                  .textOf("Payer")
                  .equals(Optional.of(PAYER));
          default -> false;
        };
    if (!isSo) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED,
          operation.text() + " cannot change the setting " + operation.subresource() + " here.");
    }
    containers.fresh(caller, bucket);
    return Response.empty(200);
  }

  /// The answer for a setting that was never set.
  static S3Exception missing(ErrorCode code, ObjectPath bucket) {
    return new S3Exception(code).with("BucketName", String.valueOf(bucket.container()));
  }

  private Response location() {
    return XmlWriter.answer("LocationConstraint")
        .text(region.equals(NAMELESS) ? "" : region)
        .response();
  }

  private static Response versioning(Versioning versioning) {
    XmlWriter out = XmlWriter.answer("VersioningConfiguration");
    return switch (versioning) {
      case NEVER -> out.response();
      case ON -> out.element("Status", "Enabled").response();
      case SUSPENDED -> out.element("Status", "Suspended").response();
    };
  }
}
