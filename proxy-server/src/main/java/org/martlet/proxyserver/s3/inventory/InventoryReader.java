package org.martlet.proxyserver.s3.inventory;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.jobs.inventory.Field;
import org.martlet.jobs.inventory.Inventory;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.storageservice.seal.Encryption;

/// Reads an `InventoryConfiguration`. Whatever is unknown or not supported is refused, so every
/// stored inventory gets exactly the reports that it describes.
///
/// - Errors: an [S3Exception]: `MalformedXML`, `InvalidArgument`, and `NotImplemented` for features
///   of Amazon's that are missing here.
final class InventoryReader {
  private static final String ARN = "arn:aws:s3:::";
  private static final int MAX_PREFIX = 512;
  private static final String ID = "[A-Za-z0-9._-]{1,64}";
  private static final String DESTINATION = "S3BucketDestination";

  /// Amazon's columns that would need a request for each object.
  private static final Set<String> COSTLY =
      Set.of("ChecksumAlgorithm", "ObjectAccessControlList", "LifecycleExpirationDate");

  private static final XmlShape SHAPE =
      parent(
          "InventoryConfiguration",
          leaf("Id"),
          leaf("IsEnabled"),
          parent(
              "Destination",
              parent(
                  DESTINATION,
                  leaf("AccountId"),
                  leaf("Bucket"),
                  leaf("Format"),
                  leaf("Prefix"),
                  parent("Encryption", parent("SSE-S3"), parent("SSE-KMS", leaf("KeyId"))))),
          parent("Schedule", leaf("Frequency")),
          leaf("IncludedObjectVersions"),
          parent("OptionalFields", leaf("Field").repeated()),
          parent("Filter", leaf("Prefix")));

  private InventoryReader() {}

  /// @param account of the bucket
  /// @param user who sends the document
  static Inventory read(byte[] document, String account, String user) {
    XmlElement root = new XmlReader().read(document, SHAPE);
    return new Inventory(
        id(text(root, "Id")),
        choice(root, "IsEnabled", "true", "false"),
        target(root, account),
        choice(root.required("Schedule"), "Frequency", "Weekly", "Daily"),
        choice(root, "IncludedObjectVersions", "All", "Current"),
        fields(root),
        root.child("Filter").map(filter -> prefix(filter).orElse("")),
        user);
  }

  private static S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_XML, text);
  }

  private static S3Exception notImplemented(String text) {
    return new S3Exception(ErrorCode.NOT_IMPLEMENTED, text);
  }

  private static String text(XmlElement parent, String name) {
    return parent.required(name).text().strip();
  }

  /// Whether the element has the first of two possible values.
  private static boolean choice(XmlElement parent, String name, String first, String second) {
    String text = text(parent, name);
    if (!text.equals(first) && !text.equals(second)) {
      throw malformed(name + " must be " + first + " or " + second + ".");
    }
    return text.equals(first);
  }

  static String id(String text) {
    if (!text.matches(ID)) {
      throw S3Errors.invalidArgument(
          "Id", text, "The Id must have 1 to 64 letters, digits, dots, hyphens and underscores.");
    }
    return text;
  }

  private static Inventory.Target target(XmlElement root, String account) {
    XmlElement destination = root.required("Destination").required(DESTINATION);
    String format = text(destination, "Format");
    if (format.equals("ORC") || format.equals("Parquet")) {
      throw notImplemented("Reports in " + format + " are not possible here: use CSV.");
    }
    if (!format.equals("CSV")) {
      throw malformed("Format must be CSV.");
    }
    String bucket = text(destination, "Bucket");
    if (!bucket.startsWith(ARN) || !bucket.substring(ARN.length()).matches("[^/:*?\\p{Cntrl}]+")) {
      throw S3Errors.invalidArgument(
          "Bucket", bucket, "The destination's Bucket must be an ARN such as " + ARN + "reports.");
    }
    Optional<String> owner = destination.textOf("AccountId").filter(id -> !id.isEmpty());
    if (owner.isPresent() && !owner.get().equals(account)) {
      throw S3Errors.invalidArgument(
          "AccountId",
          owner.get(),
          "Inventory reports can only go to buckets of the same account: AccountId must be "
              + account
              + ", or be left out.");
    }
    return new Inventory.Target(
        bucket.substring(ARN.length()),
        owner,
        prefix(destination),
        destination
            .child("Encryption")
            .map(InventoryReader::encryption)
            .orElse(Encryption.BY_DEFAULT));
  }

  private static Encryption encryption(XmlElement element) {
    Optional<XmlElement> kms = element.child("SSE-KMS");
    if (element.child("SSE-S3").isEmpty()) {
      return kms.map(key -> Inventory.Target.kms(text(key, "KeyId"))).orElse(Encryption.BY_DEFAULT);
    }
    if (kms.isPresent()) {
      throw malformed("Encryption can have SSE-S3 or SSE-KMS, but not both.");
    }
    return Encryption.SERVER_KEY;
  }

  private static Optional<String> prefix(XmlElement parent) {
    Optional<String> prefix = parent.child("Prefix").map(XmlElement::text);
    if (prefix.isPresent()
        && (prefix.get().getBytes(StandardCharsets.UTF_8).length > MAX_PREFIX
            || prefix.get().indexOf('\0') >= 0)) {
      throw S3Errors.invalidArgument(
          "Prefix",
          prefix.get(),
          "The Prefix of " + parent.name() + " is too long: up to " + MAX_PREFIX + " bytes.");
    }
    return prefix;
  }

  private static List<Field> fields(XmlElement root) {
    List<Field> fields = new ArrayList<>();
    for (String name :
        root.child("OptionalFields").map(all -> all.textsOf("Field")).orElse(List.of())) {
      if (COSTLY.contains(name)) {
        throw notImplemented(
            "Reports cannot have the field " + name + " here: listings do not know it.");
      }
      Field field =
          Field.of(name).orElseThrow(() -> malformed("There is no optional field " + name + "."));
      if (fields.contains(field)) {
        throw malformed("The optional field " + name + " is there twice.");
      }
      fields.add(field);
    }
    return fields;
  }
}
