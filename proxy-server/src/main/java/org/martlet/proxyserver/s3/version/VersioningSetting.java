package org.martlet.proxyserver.s3.version;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.List;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ObjectLockConfiguration;

/// PutBucketVersioning. The caller of this class checks the right to change the bucket.
///
/// - Threads: any; blocks.
public final class VersioningSetting {
  /// Amazon's spelling, and that of some SDKs.
  private static final List<String> MFA_DELETE = List.of("MfaDelete", "MFADelete");

  private static final XmlShape SHAPE =
      parent(
          "VersioningConfiguration",
          leaf("Status"),
          leaf(MFA_DELETE.getFirst()),
          leaf(MFA_DELETE.getLast()));

  private final Containers containers;

  public VersioningSetting(Containers containers) {
    this.containers = containers;
  }

  /// @param document what the client sent
  public Response set(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    Versioning wanted = wanted(new XmlReader().read(document, SHAPE));
    ContainerInfo before = containers.fresh(caller, bucket);
    ContainerVersioning.mustBePossible(before);
    if (wanted == Versioning.ON) {
      mustHaveNoArchive(before);
    }
    if (wanted == Versioning.SUSPENDED && ObjectLockConfiguration.of(before).isPresent()) {
      throw new S3Exception(
          ErrorCode.INVALID_BUCKET_STATE,
          "An Object Lock configuration is present on this bucket, so the versioning state cannot"
              + " be changed.");
    }
    if (wanted == Versioning.SUSPENDED && before.mirrors().needVersioning()) {
      throw new S3Exception(
          ErrorCode.INVALID_BUCKET_STATE,
          "Replication from or to this bucket needs versioning. Delete the replication configuration at its source first.");
    }
    Headers attributes = new Headers();
    ContainerVersioning.addTo(wanted, attributes);
    containers.update(caller, bucket, attributes);
    return Response.empty(200, new Headers());
  }

  /// @throws S3Exception if another container keeps the bucket's earlier versions
  public static void mustHaveNoArchive(ContainerInfo bucket) {
    if (Archive.of(bucket).isPresent()) {
      throw new S3Exception(
          ErrorCode.INVALID_BUCKET_STATE,
          "The bucket uses versioned writes: X-Versions-Location or"
              + " X-History-Location of Swift's API. Remove that first.");
    }
  }

  private static Versioning wanted(XmlElement document) {
    for (String name : MFA_DELETE) {
      switch (document.textOf(name).orElse("")) {
        case "", "Disabled" -> {}
        case "Enabled" ->
            throw new S3Exception(ErrorCode.NOT_IMPLEMENTED, "MFA delete is not supported.");
        default ->
            throw new S3Exception(ErrorCode.MALFORMED_XML, name + " must be Enabled or Disabled.");
      }
    }
    return switch (document.textOf("Status").orElse("")) {
      case "Enabled" -> Versioning.ON;
      case "Suspended" -> Versioning.SUSPENDED;
      default ->
          throw new S3Exception(
              document.child("Status").isPresent()
                  ? ErrorCode.MALFORMED_XML
                  : ErrorCode.ILLEGAL_VERSIONING_CONFIGURATION,
              "The Status of a VersioningConfiguration must be Enabled or Suspended.");
    };
  }
}
