package org.martlet.common.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;

/// The attribute [Attributes#UPLOAD_LEDGER]: it leads from an open upload, or from a manifest of
/// parts, to the ledger of that upload.
///
/// The attribute is bound to the name and the policy of its record, and devices refuse it on any
/// other. So nothing can copy a manifest without its ledger.
///
/// - Shape: `docs/internals/part-removal.md`.
///
/// @param upload its id
/// @param policy the storage policy of the ledger
/// @param parts the container of the parts
public record LedgerMark(String upload, int policy, ObjectPath parts) {
  /// The value of [Attributes#QUEUE_IF_REPLACED] beside a mark.
  public static final String NOTE = "parts";

  private static final String ACCOUNT = ".ledgers";
  private static final Pattern FORM =
      Pattern.compile("([0-9a-f]{32}) ([0-9]{1,9}) /([^/ ]+)/([^/ ]+) [0-9a-f]{32}");

  /// @throws IllegalArgumentException unless the container is one for parts
  public LedgerMark {
    if (UploadNames.policyOfParts(parts).isEmpty()) {
      throw new IllegalArgumentException("not a container of parts: " + parts);
    }
  }

  /// The mark among some attributes; empty if there is none, or it is malformed.
  public static Optional<LedgerMark> in(Headers attributes) {
    Matcher text = FORM.matcher(attributes.getOr(Attributes.UPLOAD_LEDGER, ""));
    if (!text.matches()) {
      return Optional.empty();
    }
    try {
      ObjectPath parts =
          ObjectPath.container(
              PercentCoding.decodeName(text.group(3)).orElse(""),
              PercentCoding.decodeName(text.group(4)).orElse(""));
      return Optional.of(new LedgerMark(text.group(1), Integer.parseInt(text.group(2)), parts));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /// A copy of the attributes, with the mark for a record in this place.
  public Headers addedTo(Headers attributes, ObjectPath record, int recordPolicy) {
    String place = PercentCoding.encodePath(parts.toString());
    return attributes
        .copy()
        .set(Attributes.QUEUE_IF_REPLACED, NOTE)
        .set(
            Attributes.UPLOAD_LEDGER,
            upload + " " + policy + " " + place + " " + binding(record, recordPolicy));
  }

  /// A copy of the attributes without a mark.
  public static Headers removedFrom(Headers attributes) {
    return attributes.contains(Attributes.UPLOAD_LEDGER)
        ? attributes.copy().remove(Attributes.UPLOAD_LEDGER).remove(Attributes.QUEUE_IF_REPLACED)
        : attributes.copy();
  }

  /// Whether the attributes have a mark that was made for another record.
  public static boolean isForeign(Headers attributes, ObjectPath record, int recordPolicy) {
    String text = attributes.get(Attributes.UPLOAD_LEDGER);
    return text != null && !text.endsWith(binding(record, recordPolicy));
  }

  private static String binding(ObjectPath record, int recordPolicy) {
    return Md5.hex((recordPolicy + record.toString()).getBytes(StandardCharsets.UTF_8));
  }

  /// The name of an upload's ledger.
  public static ObjectPath ledgerOf(String upload) {
    return ObjectPath.object(ACCOUNT, "uploads", upload);
  }

  /// The name of the tombstone that notes new references to an account or an upload.
  public static ObjectPath stampOf(String subject) {
    return ObjectPath.object(ACCOUNT, "copies", subject);
  }

  /// Ledgers and stamps are found by name. No listing has them.
  public static boolean isLedger(ObjectPath path) {
    return path.account().equals(ACCOUNT);
  }

  public int partsPolicy() {
    return UploadNames.policyOfParts(parts).orElseThrow();
  }
}
