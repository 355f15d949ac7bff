package org.martlet.proxyserver.swift;

import java.util.Locale;
import java.util.Optional;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.object.WriteCondition;

/// Reads the headers of an upload, and makes its answer.
public final class ObjectUpload {
  private ObjectUpload() {}

  /// @throws ApiException 400 or 411 for malformed headers
  public static Objects.NewObject wanted(RequestContext request, Constraints constraints) {
    return wanted(request, constraints, Optional.empty());
  }

  /// @param link the link to create, if the object is to be one
  static Objects.NewObject wanted(
      RequestContext request, Constraints constraints, Optional<Symlink> link) {
    Headers headers = request.headers();
    checkLength(headers);
    constraints.checkMetadata(Constraints.Target.OBJECT, headers);
    if (headers.getOr("X-Object-Manifest", "-").isEmpty()) {
      throw StoredHeaders.noManifest();
    }
    Optional<WriteCondition> condition = ConditionHeaders.ofUpload(headers);
    String name = ObjectController.name(request.path());
    Headers kept =
        link.isEmpty()
            ? StoredHeaders.ofPut(headers, name, request.start())
            : SymlinkHeaders.stored(headers, link.get(), name, request.start());
    StoredHeaders.addClass(headers, kept);
    return new Objects.NewObject(kept, etag(headers)).onlyIf(condition);
  }

  private static void checkLength(Headers headers) {
    if (!headers.contains("Content-Length") && !headers.contains("Transfer-Encoding")) {
      throw new ApiException(411, "Missing Content-Length header.");
    }
  }

  /// The MD5 that a client sends, with or without quotes.
  static Optional<String> etag(Headers headers) {
    String etag = Conditions.unquoted(headers.getOr("ETag", "").strip());
    return etag.isEmpty() ? Optional.empty() : Optional.of(etag.toLowerCase(Locale.ROOT));
  }

  /// The answer 201, with facts about the stored object.
  ///
  /// @param headers further headers of the answer
  public static Response created(Objects.Stored stored, Headers headers) {
    headers
        .set("ETag", stored.etag())
        .set("Last-Modified", HttpDate.format(stored.at().secondsRoundedUp()))
        .set("Content-Type", "text/html; charset=UTF-8");
    if (stored.isVersion()) {
      headers.set(VersionController.VERSION, stored.at().internal());
    }
    return Response.empty(201, headers);
  }
}
