package org.martlet.proxyserver.s3.multipart;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.checksum.Checksum;

/// Elements that several answers share.
final class UploadAnswers {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT);

  private UploadAnswers() {}

  static String quoted(String etag) {
    return '"' + etag + '"';
  }

  static String time(long seconds) {
    return TIME.format(Instant.ofEpochSecond(seconds).atOffset(ZoneOffset.UTC));
  }

  static XmlWriter names(XmlWriter document, ObjectPath path) {
    return document
        .element("Bucket", String.valueOf(path.container()))
        .element("Key", String.valueOf(path.object()));
  }

  /// Adds the element with a checksum, if there is one.
  static XmlWriter checksum(XmlWriter document, Optional<Checksum> checksum) {
    checksum.ifPresent(known -> document.element(known.algorithm().element(), known.value()));
    return document;
  }

  /// Adds who began an upload, and its owner: the bucket's account, whoever began it.
  static void people(XmlWriter document, Optional<String> initiator, ObjectPath path) {
    person(document, "Initiator", initiator.orElse(path.account()));
    person(document, "Owner", path.account());
  }

  private static void person(XmlWriter document, String element, String name) {
    document.start(element).element("ID", name).element("DisplayName", name).end();
  }
}
