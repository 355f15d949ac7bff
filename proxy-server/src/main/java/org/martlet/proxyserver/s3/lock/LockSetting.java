package org.martlet.proxyserver.s3.lock;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ObjectLockConfiguration;

/// PutObjectLockConfiguration and GetObjectLockConfiguration. Once a bucket has object lock, it
/// keeps it. The caller of this class checks the right to change the bucket.
///
/// - Threads: any; blocks.
public final class LockSetting {
  private static final int MAX_DAYS = 36_500;
  private static final int MAX_YEARS = 100;

  private static final XmlShape SHAPE =
      parent(
          "ObjectLockConfiguration",
          leaf("ObjectLockEnabled"),
          parent("Rule", parent("DefaultRetention", leaf("Mode"), leaf("Days"), leaf("Years"))));

  private final Containers containers;

  public LockSetting(Containers containers) {
    this.containers = containers;
  }

  /// Lets a new bucket begin with object lock, and so with versions.
  ///
  /// @param attributes of the bucket
  public static void begin(Headers attributes) {
    ContainerVersioning.addTo(Versioning.ON, attributes);
    new ObjectLockConfiguration(Optional.empty()).addTo(attributes);
  }

  public Response set(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    ObjectLockConfiguration wanted = wanted(new XmlReader().read(document, SHAPE));
    if (ContainerVersioning.of(containers.fresh(caller, bucket)) != Versioning.ON) {
      throw new S3Exception(
          ErrorCode.INVALID_BUCKET_STATE,
          "Versioning must be 'Enabled' on the bucket to apply a Object Lock configuration");
    }
    Headers attributes = new Headers();
    wanted.addTo(attributes);
    containers.update(caller, bucket, attributes);
    return Response.empty(200, new Headers());
  }

  private static ObjectLockConfiguration wanted(XmlElement document) {
    if (!document.textOf("ObjectLockEnabled").equals(Optional.of("Enabled"))) {
      throw new S3Exception(ErrorCode.MALFORMED_XML, "ObjectLockEnabled must be Enabled.");
    }
    Optional<XmlElement> rule = document.child("Rule");
    if (rule.isEmpty()) {
      return new ObjectLockConfiguration(Optional.empty());
    }
    XmlElement standard = rule.get().required("DefaultRetention");
    Optional<String> days = standard.textOf("Days");
    Optional<String> years = standard.textOf("Years");
    if (days.isPresent() == years.isPresent()) {
      throw new S3Exception(
          ErrorCode.MALFORMED_XML, "A DefaultRetention has either Days or Years.");
    }
    int count =
        days.isPresent()
            ? count("Days", days.get(), MAX_DAYS)
            : count("Years", years.orElse(""), MAX_YEARS);
    boolean isCompliance =
        LockFields.isCompliance(standard.textOf("Mode").orElse(""), ErrorCode.MALFORMED_XML::error);
    return new ObjectLockConfiguration(
        Optional.of(new ObjectLockConfiguration.Period(isCompliance, count, years.isPresent())));
  }

  private static int count(String name, String text, int max) {
    int count = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
    if (count < 1 || count > max) {
      throw S3Errors.invalidArgument(
          name,
          text,
          "Default retention period must be 1 to " + MAX_DAYS + " days or " + MAX_YEARS + " years");
    }
    return count;
  }

  /// @throws S3Exception `InvalidRequest` if the bucket has no object lock
  public void mustBeIn(ObjectPath bucket) {
    if (ObjectLockConfiguration.of(containers.info(bucket)).isEmpty()) {
      throw LockFields.impossible();
    }
  }

  public Response get(Caller caller, ObjectPath bucket) throws InterruptedException {
    ObjectLockConfiguration lock =
        ObjectLockConfiguration.of(containers.fresh(caller, bucket))
            .orElseThrow(
                () ->
                    new S3Exception(ErrorCode.OBJECT_LOCK_CONFIGURATION_NOT_FOUND)
                        .with("BucketName", String.valueOf(bucket.container())));
    XmlWriter out =
        XmlWriter.answer("ObjectLockConfiguration").element("ObjectLockEnabled", "Enabled");
    lock.standard()
        .ifPresent(
            period ->
                out.start("Rule")
                    .start("DefaultRetention")
                    .element("Mode", period.isCompliance() ? "COMPLIANCE" : "GOVERNANCE")
                    .element(period.isInYears() ? "Years" : "Days", period.count())
                    .end()
                    .end());
    return out.response();
  }
}
