package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.model.Macs;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;

/// Answers `/info` with the cluster's features and limits, as JSON.
///
/// A request signed with the admin key (`swiftinfo_sig`, `swiftinfo_expires`: HMAC-SHA1 of method,
/// expiry and path, as in Swift) also gets the admin section.
public final class InfoPage implements Filter {
  private static final String PATH = "/info";
  private static final String METHODS = "GET, HEAD, OPTIONS";

  private final Supplier<Map<String, Object>> sections;
  private final boolean exposed;
  private final String adminKey;
  private final InstantSource clock;

  /// @param sections the content, by section
  /// @param exposed if false, everybody gets 403
  /// @param adminKey if empty, nobody gets the admin section
  public InfoPage(
      Supplier<Map<String, Object>> sections,
      boolean exposed,
      String adminKey,
      InstantSource clock) {
    this.sections = sections;
    this.exposed = exposed;
    this.adminKey = adminKey;
    this.clock = clock;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!request.rawPath().equals(PATH)) {
      return next.handle(request);
    }
    return switch (request.method()) {
      case "GET", "HEAD" -> page(request);
      case "OPTIONS" -> Response.empty(200, Headers.of("Allow", METHODS));
      default -> throw new ApiException(405, null, Headers.of("Allow", METHODS));
    };
  }

  private Response page(RequestContext request) {
    if (!exposed) {
      throw new ApiException(403);
    }
    Map<String, Object> shown = new LinkedHashMap<>(sections.get());
    if (isSignedForAdmin(request)) {
      shown.put("admin", Map.of("disallowed_sections", List.of()));
    }
    return new Response(
        200,
        Headers.of("Content-Type", "application/json; charset=UTF-8"),
        Body.of(Json.bytes(shown)));
  }

  /// @throws ApiException 401 for a wrong or expired signature, 403 if there is no admin key
  private boolean isSignedForAdmin(RequestContext request) {
    String signature = request.query().get("swiftinfo_sig").orElse("");
    String expires = request.query().get("swiftinfo_expires").orElse("");
    if (signature.isEmpty() && expires.isEmpty()) {
      return false;
    }
    if (adminKey.isEmpty()) {
      throw new ApiException(403);
    }
    if (!isFuture(expires) || !isGenuine(request.method(), signature, expires)) {
      throw RequestContext.unauthorized("unknown");
    }
    return true;
  }

  private boolean isFuture(String expires) {
    if (expires.isEmpty() || expires.length() > 12) {
      return false;
    }
    return expires.chars().allMatch(c -> c >= '0' && c <= '9')
        && Long.parseLong(expires) >= clock.instant().getEpochSecond();
  }

  /// HEAD may use a signature made for GET.
  private boolean isGenuine(String method, String signature, String expires) {
    Set<String> methods = method.equals("HEAD") ? Set.of("HEAD", "GET") : Set.of(method);
    byte @Nullable [] given = hex(signature);
    if (given == null) {
      return false;
    }
    boolean genuine = false;
    for (String signed : methods) {
      genuine |= MessageDigest.isEqual(given, mac(signed + "\n" + expires + "\n" + PATH));
    }
    return genuine;
  }

  private static byte @Nullable [] hex(String text) {
    try {
      return HexFormat.of().parseHex(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private byte[] mac(String message) {
    return Macs.of("HmacSHA1", adminKey.getBytes(StandardCharsets.UTF_8))
        .doFinal(message.getBytes(StandardCharsets.UTF_8));
  }
}
