package org.martlet.proxyserver.s3;

import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.version.VersionIds;

/// The value of `x-amz-copy-source`: `[/]bucket/key[?versionId=id]`, encoded like a form. So `+` is
/// a space, and `%2B` a plus.
///
/// @param version empty for the current one
record CopySourceHeader(String bucket, String key, Optional<String> version) {
  static final String NAME = "x-amz-copy-source";
  private static final String VERSION = "?" + VersionIds.PARAMETER + "=";

  /// Other question marks belong to the key: some programs do not encode them.
  private static final Pattern OTHER_PARAMETER = Pattern.compile("(?is)[^?]*\\?(version|.*=).*");

  /// The source that a request names; empty if the request is not a copy.
  ///
  /// @throws S3Exception `InvalidArgument` if the header does not name an object
  static Optional<CopySourceHeader> in(Headers request) {
    return Optional.ofNullable(request.get(NAME)).map(CopySourceHeader::parse);
  }

  private static CopySourceHeader parse(String value) {
    int query = value.indexOf(VERSION);
    String encoded = query < 0 ? value : value.substring(0, query);
    if (OTHER_PARAMETER.matcher(encoded).matches()) {
      throw S3Errors.invalidArgument(
          NAME,
          value,
          "The only parameter of a copy source is versionId. Write %3F for a ? in a key.");
    }
    String name = PercentCoding.decodeName(encoded.replace('+', ' ')).orElse("");
    String[] parts = (name.startsWith("/") ? name.substring(1) : name).split("/", 2);
    if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
      throw S3Errors.invalidArgument(NAME, value, "The copy source must be a bucket and a key.");
    }
    Optional<String> version =
        query < 0
            ? Optional.empty()
            : Optional.of(PercentCoding.decodeLeniently(value.substring(query + VERSION.length())));
    version.ifPresent(VersionIds::checkForm);
    return new CopySourceHeader(parts[0], parts[1], version);
  }

  /// The source as conditions of policies see it, whichever way the client wrote it.
  String bucketAndKey() {
    return bucket + "/" + key;
  }
}
