package org.martlet.proxyserver.swift;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Conditions;
import org.martlet.proxyserver.front.RequestContext;

/// Headers and parameters that say whether, when, or to what a request applies. A change that
/// dropped one of them would do something else than the client asked for.
enum Selector {
  CONDITION(Conditions.NAMES, List.of()),
  IF_DELETE_AT(List.of("X-If-Delete-At"), List.of()),
  EXPIRY(List.of("X-Delete-At", "X-Delete-After"), List.of()),
  PART(List.of("Range", "If-Range"), List.of("part-number")),
  COPY_FROM(List.of("X-Copy-From", "X-Copy-From-Account"), List.of()),
  DESTINATION(List.of("Destination", "Destination-Account"), List.of()),
  SYMLINK_TARGET(List.of("X-Symlink-Target"), List.of()),
  VERSION(List.of(), List.of("version-id")),
  MANIFEST(List.of(), List.of("multipart-manifest")),
  SYMLINK(List.of(), List.of("symlink")),
  BULK_DELETE(List.of(), List.of("bulk-delete")),
  EXTRACT_ARCHIVE(List.of(), List.of("extract-archive")),
  /// No change takes these: part of a body, part of a listing, and the S3 API's names.
  NEVER_TAKEN(
      List.of("Content-Range"),
      List.of(
          "versions",
          "version_marker",
          "prefix",
          "marker",
          "end_marker",
          "versionId",
          "uploadId",
          "partNumber"));

  private final ImmutableList<String> headers;
  private final ImmutableList<String> parameters;

  Selector(List<String> headers, List<String> parameters) {
    this.headers = ImmutableList.copyOf(headers);
    this.parameters = ImmutableList.copyOf(parameters);
  }

  /// The first of its headers that a request has.
  Optional<String> header(RequestContext request) {
    for (String name : headers) {
      if (request.headers().contains(name)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /// The first of its parameters that a request has. The value `get` of a manifest or link does not
  /// count: it means the object itself, to which a change applies anyway.
  Optional<String> parameter(RequestContext request) {
    boolean mayBeItself = this == MANIFEST || this == SYMLINK;
    for (String name : parameters) {
      if (request.query().contains(name)
          && !(mayBeItself && request.query().get(name).orElse("").equals("get"))) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }
}
