package org.martlet.proxyserver.s3.listing;

import java.util.OptionalInt;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.operation.Deferred;
import org.martlet.proxyserver.s3.operation.QueryArguments;
import org.martlet.storageservice.copy.ForeignIds;

/// The parameters of ListObjectVersions.
///
/// @param keyMarker empty for none
/// @param versionMarker a version of that key; empty for none
public record VersionsQuery(KeySelection keys, String keyMarker, Deferred<String> versionMarker)
    implements QueryArguments {
  private static final String VERSION = "version-id-marker";

  /// @throws S3Exception for a parameter that is not valid
  public static VersionsQuery parse(QueryString query) {
    Parameters given = new Parameters(query);
    KeySelection keys = KeySelection.parse(given, given.encodes());
    String key = given.text("key-marker");
    return new VersionsQuery(keys, key, Deferred.parse(() -> version(given, key)));
  }

  private static String version(Parameters given, String key) {
    String version = given.text(VERSION);
    if (!version.isEmpty() && key.isEmpty()) {
      throw given.invalid(VERSION, "A version-id marker cannot be specified without a key marker.");
    }
    return version;
  }

  /// Martlet's id of the version marker.
  ///
  /// @throws S3Exception if no version in this bucket can have it
  String after(ObjectPath bucket, ForeignIds ids) {
    String version = ids.resolveMarker(bucket, keyMarker, versionMarker.get());
    if (!version.isEmpty() && !isVersion(version)) {
      throw S3Errors.invalidArgument(VERSION, version, "Invalid version id specified");
    }
    return version;
  }

  private static boolean isVersion(String text) {
    try {
      return text.equals("null") || Timestamp.parse(text).isAfter(Timestamp.ZERO);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public OptionalInt maxKeys() {
    return OptionalInt.of(keys.max());
  }
}
