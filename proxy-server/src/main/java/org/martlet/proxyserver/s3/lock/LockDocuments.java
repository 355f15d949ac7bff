package org.martlet.proxyserver.s3.lock;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.S3Dates;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.Retention;

/// The documents with which clients read and change the locks of a version.
public final class LockDocuments {
  private static final XmlShape RETENTION =
      parent("Retention", leaf("Mode"), leaf("RetainUntilDate"));
  private static final XmlShape LEGAL_HOLD = parent("LegalHold", leaf("Status"));

  private LockDocuments() {}

  /// The retention that a client asks for; empty to end it.
  ///
  /// @throws S3Exception `MalformedXML`, `InvalidArgument`
  public static Optional<Retention> retention(byte[] document, Instant now) {
    XmlElement wanted = new XmlReader().read(document, RETENTION);
    String mode = wanted.textOf("Mode").orElse("");
    String until = wanted.textOf("RetainUntilDate").orElse("");
    if (mode.isEmpty() && until.isEmpty()) {
      return Optional.empty();
    }
    if (mode.isEmpty() || until.isEmpty()) {
      throw new S3Exception(
          ErrorCode.MALFORMED_XML, "A Retention has a Mode and a RetainUntilDate.");
    }
    boolean isCompliance = LockFields.isCompliance(mode, ErrorCode.MALFORMED_XML::error);
    return Optional.of(LockFields.retention(isCompliance, "RetainUntilDate", until, now));
  }

  /// @throws S3Exception `MalformedXML`
  public static boolean isHeld(byte[] document) {
    XmlElement wanted = new XmlReader().read(document, LEGAL_HOLD);
    return LockFields.isOn(wanted.textOf("Status").orElse(""), ErrorCode.MALFORMED_XML::error);
  }

  /// @param attributes of a version
  /// @throws S3Exception `NoSuchObjectLockConfiguration` if it has no retention
  public static XmlWriter retention(Headers attributes) {
    Retention retention =
        ObjectLockConfiguration.retentionIn(attributes)
            .orElseThrow(() -> new S3Exception(ErrorCode.NO_SUCH_OBJECT_LOCK_CONFIGURATION));
    return XmlWriter.answer("Retention")
        .element("Mode", retention.mode())
        .element("RetainUntilDate", S3Dates.format(retention.until()));
  }

  /// @param attributes of a version
  /// @throws S3Exception `NoSuchObjectLockConfiguration` if a hold was never set
  public static XmlWriter legalHold(Headers attributes) {
    boolean isHeld =
        ObjectLockConfiguration.holdIn(attributes)
            .orElseThrow(() -> new S3Exception(ErrorCode.NO_SUCH_OBJECT_LOCK_CONFIGURATION));
    return XmlWriter.answer("LegalHold").element("Status", isHeld ? "ON" : "OFF");
  }
}
