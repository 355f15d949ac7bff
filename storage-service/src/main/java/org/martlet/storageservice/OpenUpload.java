package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectRegisters;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.seal.Encryption;

/// An upload that is neither completed nor aborted.
///
/// - Invariant: it is made only from its record as devices have returned it. The mark of the ledger
///   is added on the way to them, and the manifest gets it from here.
public final class OpenUpload {
  private final ObjectPath path;
  private final UploadToken token;
  private final ObjectPath parts;
  private final Headers attributes;
  private final Encryption encryption;

  private OpenUpload(
      ObjectPath path,
      UploadToken token,
      ObjectPath parts,
      Headers attributes,
      Encryption encryption) {
    this.path = path;
    this.token = token;
    this.parts = parts;
    this.attributes = attributes;
    this.encryption = encryption;
  }

  static OpenUpload of(ObjectPath path, UploadToken token, Found record) {
    Headers stored = record.attributes();
    ObjectPath parts =
        UploadNames.partsOfUpload(record.path(), stored)
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "an open multipart upload names no place: " + path + " " + token));
    Headers attributes = Headers.of("Content-Type", stored.getOr("Content-Type", ""));
    stored.forEach(
        (name, value) -> {
          if (Attributes.kind(name).isStored() && !FieldName.same(name, Attributes.DLO_MANIFEST)) {
            attributes.set(name, value);
          }
        });
    ObjectRegisters.keep(stored, attributes);
    rename(attributes, Attributes.UPLOAD_DELETE_AT, Attributes.DELETE_AT);
    return new OpenUpload(path, token, parts, attributes, record.encryption());
  }

  static void rename(Headers attributes, String from, String to) {
    String value = attributes.get(from);
    if (value != null) {
      attributes.remove(from).set(to, value);
    }
  }

  /// The path of the future object.
  public ObjectPath path() {
    return path;
  }

  /// Its id, which contains the time when it began.
  public UploadToken token() {
    return token;
  }

  /// The container of its parts.
  public ObjectPath parts() {
    return parts;
  }

  /// A copy of the attributes for the object.
  public Headers attributes() {
    return attributes.copy();
  }

  /// That of its parts and of the object, as it was decided when the upload began.
  public Encryption encryption() {
    return encryption;
  }

  /// @param other its own encryption with the customer's key, or SSE-S3 if it has none
  public OpenUpload with(Encryption other) {
    return new OpenUpload(path, token, parts, attributes, other);
  }

  /// @param end the [Attributes#DELETE_AT] of the object
  public OpenUpload expiringAt(String end) {
    return new OpenUpload(
        path, token, parts, attributes.copy().set(Attributes.DELETE_AT, end), encryption);
  }

  /// Whether it has SSE-C, and was not given its key.
  public boolean isLocked() {
    return encryption instanceof Encryption.Customer customer && customer.key().isEmpty();
  }

  /// Whether its parts are removed minutes after its end, and not by a scan.
  boolean hasLedger() {
    return attributes.contains(Attributes.UPLOAD_LEDGER);
  }

  /// Something to store for this upload, with its encryption and the keys of its bucket.
  NewObject newObject(Headers stored, Optional<String> md5) {
    return new NewObject(stored, md5).encrypted(encryption).inScopeOf(path);
  }

  /// The user who began it, or `anonymous`; empty if an earlier release began it.
  public Optional<String> initiator() {
    return UploadInitiator.in(attributes.getOr(Attributes.LISTED_TYPE, ""));
  }
}
