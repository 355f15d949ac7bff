package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.seal.Encryption;

/// An upload that is neither completed nor aborted.
///
/// @param path the path of the future object
/// @param token its id, which contains the time when it began
/// @param parts the container of its parts
/// @param attributes the attributes for the object
/// @param encryption of its parts and of the object, as it was decided when the upload began
public record OpenUpload(
    ObjectPath path,
    UploadToken token,
    ObjectPath parts,
    Headers attributes,
    Encryption encryption) {
  /// @param unlocked its own encryption, with the customer's key
  public OpenUpload with(Encryption unlocked) {
    return new OpenUpload(path, token, parts, attributes, unlocked);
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
    return new NewObject(stored, md5, false).encrypted(encryption).inScopeOf(path);
  }

  /// The user who began it, or `anonymous`; empty if an earlier release began it.
  public Optional<String> initiator() {
    return UploadInitiator.in(attributes.getOr(Attributes.LISTED_TYPE, ""));
  }
}
