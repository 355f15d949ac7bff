package org.martlet.proxyserver.s3;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.MarkedEtags;

/// Translates an object's header fields of the S3 API into stored attributes, and back. Both APIs
/// show the same metadata, each under its own names.
final class ObjectFields {
  static final String DEFAULT_TYPE = "binary/octet-stream";
  private static final String META = "x-amz-meta-";
  private static final String STORED_META = "x-object-meta-";

  /// The characters of a field name in lower case (RFC 9110). Swift's API stores others as well.
  private static final CharMatcher TOKEN =
      CharMatcher.anyOf("abcdefghijklmnopqrstuvwxyz0123456789!#$%&'*+-.^_`|~").precomputed();

  /// Limit for all names and values together; a single value may use all of it.
  private static final int MAX_METADATA = 2048;

  private static final Set<String> SAME =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "expires",
          "x-robots-tag");

  private ObjectFields() {}

  /// The attributes to store with an object.
  ///
  /// @throws S3Exception `MetadataTooLarge`; `InvalidArgument` for a content type with a special
  ///     meaning in this cluster
  static Headers stored(Headers request) {
    Headers stored = new Headers();
    int size = 0;
    for (String name : request.names()) {
      String lower = FieldName.lower(name);
      if (lower.startsWith(META) && lower.length() > META.length()) {
        String value =
            request.all(name).stream().map(EncodedWords::decode).collect(Collectors.joining(","));
        size += lower.length() - META.length() + value.length();
        stored.set("X-Object-Meta-" + lower.substring(META.length()), value);
      } else if (SAME.contains(lower)) {
        stored.set(name, request.getOr(name, ""));
      }
    }
    if (size > MAX_METADATA) {
      throw new S3Exception(
              ErrorCode.METADATA_TOO_LARGE,
              "The metadata takes " + size + " bytes; " + MAX_METADATA + " are possible.")
          .with("Size", size)
          .with("MaxSizeAllowed", MAX_METADATA);
    }

    return stored.set("Content-Type", type(request));
  }

  private static String type(Headers request) {
    String type = request.getOr("Content-Type", "");
    if (type.toLowerCase(Locale.ROOT).matches(".*;\\s*swift_.*")) {
      throw S3Errors.invalidArgument(
          "Content-Type", type, "A Content-Type may have no parameter that begins with swift_.");
    }
    return type.isEmpty() ? DEFAULT_TYPE : type;
  }

  /// The header fields that show an object's attributes to a client.
  static Headers shown(Headers attributes) {
    Headers shown = new Headers();
    List<String> missing = new ArrayList<>();
    attributes.forEach(
        (name, value) -> {
          String lower = FieldName.lower(name);
          if (lower.startsWith(STORED_META) && !TOKEN.matchesAllOf(lower)) {
            missing.add(name);
          } else if (lower.startsWith(STORED_META)) {
            shown.add(META + lower.substring(STORED_META.length()), EncodedWords.encode(value));
          } else if (SAME.contains(lower) || SHOWN.contains(lower)) {
            shown.add(name, value);
          }
        });
    if (!missing.isEmpty()) {
      shown.set("x-amz-missing-meta", missing.size());
    }
    Optional.ofNullable(attributes.get(Attributes.STORAGE_CLASS))
        .ifPresent(name -> shown.set(ObjectWrites.STORAGE_CLASS, name));
    String etag = MarkedEtags.of(attributes);
    if (!etag.isEmpty()) {
      shown.set("ETag", quoted(etag));
    }
    return shown.set("Accept-Ranges", "bytes");
  }

  private static final List<String> SHOWN =
      List.of("content-type", "content-range", "last-modified");

  static String quoted(String etag) {
    return '"' + Conditions.unquoted(etag) + '"';
  }
}
