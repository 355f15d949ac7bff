package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.Attributes;

/// Stores who began an upload, in the content type with which its record is listed. So a list of
/// uploads reads no records. The finished object replaces that type, as every large object does.
final class UploadInitiator {
  private static final String TYPE = "application/x-upload;initiator=";
  private static final String ANONYMOUS = "anonymous";

  private UploadInitiator() {}

  /// @param user empty without a key
  static void addTo(Headers record, String user) {
    record.set(
        Attributes.LISTED_TYPE, TYPE + PercentCoding.encode(user.isEmpty() ? ANONYMOUS : user));
  }

  /// Empty for uploads that earlier releases began.
  static Optional<String> in(String listedType) {
    return listedType.startsWith(TYPE)
        ? PercentCoding.decodeName(listedType.substring(TYPE.length()))
        : Optional.empty();
  }
}
