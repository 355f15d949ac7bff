package org.martlet.proxyserver.swift;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.SymlinkFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Symlink;

/// Reads and writes the headers for symlinks.
final class SymlinkHeaders {
  static final String TARGET = Symlink.SHOWN_AS;
  static final String NO_BODY = "Symlink requests require a zero byte body";
  private static final String ACCOUNT = TARGET + "-Account";
  private static final String ETAG = TARGET + "-Etag";
  private static final String BYTES = TARGET + "-Bytes";
  private static final String FORM =
      TARGET + " header must be of the form <container name>/<object name>";

  private SymlinkHeaders() {}

  /// Whether the request is for the link itself, not for its target.
  static boolean wantsLink(RequestContext request) {
    return request.query().get("symlink").filter("get"::equals).isPresent();
  }

  /// The link that a request creates at a path; empty if it creates none.
  ///
  /// @throws ApiException 412 or 400 for an invalid link
  static Optional<Symlink> asked(Headers headers, ObjectPath at) {
    String given = headers.get(TARGET);
    if (given == null) {
      return Optional.empty();
    }
    String[] target = PercentCoding.decodeName(given).orElse("").split("/", 2);
    if (target.length < 2 || target[0].isEmpty() || target[1].isEmpty()) {
      throw new ApiException(412, FORM);
    }
    Optional<String> account =
        Optional.ofNullable(headers.get(ACCOUNT)).map(SymlinkHeaders::account);
    Optional<String> etag =
        Optional.of(Conditions.unquoted(headers.getOr(ETAG, ""))).filter(tag -> !tag.isEmpty());
    Symlink link = new Symlink(account, target[0], target[1], etag, OptionalLong.empty());
    checkTarget(link, at);
    if (etag.isPresent() && etag.get().chars().anyMatch(c -> ";\"\\".indexOf(c) >= 0)) {
      throw ApiException.badRequest("Bad " + ETAG + " format");
    }
    return Optional.of(link);
  }

  /// The same for container sync. A static link brings its target's size, since the target may come
  /// later.
  static Optional<Symlink> synced(Headers headers, ObjectPath at) {
    Optional<Symlink> asked = asked(headers, at);
    if (asked.flatMap(Symlink::etag).isEmpty()) {
      return asked;
    }
    String bytes = headers.getOr(BYTES, "");
    if (!bytes.matches("[0-9]{1,18}")) {
      throw ApiException.badRequest("Bad " + BYTES + " format");
    }
    return asked.map(
        link ->
            new Symlink(
                link.account(),
                link.container(),
                link.object(),
                link.etag(),
                OptionalLong.of(Long.parseLong(bytes))));
  }

  /// @throws ApiException 400 for a link at this path that would lead to itself
  private static void checkTarget(Symlink link, ObjectPath at) {
    if (link.from(at).equals(at)) {
      throw ApiException.badRequest("Symlink cannot target itself");
    }
  }

  private static String account(String given) {
    String account = PercentCoding.decodeName(given).orElse("");
    if (account.isEmpty() || account.indexOf('/') >= 0) {
      throw new ApiException(412, "Account name cannot contain slashes");
    }
    return account;
  }

  /// The attributes to store with a new link. A link that names its target's ETag takes the
  /// target's content type, unless the request sets one.
  static Headers stored(Headers request, Symlink link, String name, Instant now) {
    boolean isTyped =
        !request.getOr("Content-Type", "").isEmpty()
            || RequestFlags.isTrue(request, "X-Detect-Content-Type");
    Headers kept =
        isTyped ? StoredHeaders.ofPut(request, name, now) : StoredHeaders.ofPost(request, now);
    if (!isTyped && link.etag().isEmpty()) {
      kept.set("Content-Type", "application/symlink");
    }
    return link.addTo(kept);
  }

  /// Shows the target of a link that was read, or the place to which a link led.
  ///
  /// @param asked the name that the client used
  static void show(Found found, ObjectPath asked, Headers answer) {
    if (!found.path().equals(asked)) {
      answer.set("Content-Location", location(found.path()));
    }
    Symlink.of(found.attributes()).ifPresent(link -> link.showIn(answer));
    String version = ObjectVersions.nameIn(found.attributes());
    if (!version.equals(ObjectVersions.UNVERSIONED)) {
      answer.set(VersionController.VERSION, version);
    }
  }

  /// @throws ApiException 400 for a POST that would change a link's target
  static void refuseTarget(Headers request) {
    if (request.contains(TARGET)) {
      throw ApiException.badRequest("A PUT request is required to set a symlink target");
    }
  }

  /// The answer to a POST that changed a link. It sends the client on to the target, which was not
  /// changed.
  static Response sendOn(Symlink link, ObjectPath at) {
    Headers headers =
        Headers.of("Content-Type", "text/html; charset=UTF-8", "Location", location(link.from(at)));
    link.etag().ifPresent(etag -> headers.set(ETAG, etag));
    String text =
        "The requested POST was applied to a symlink. POST directly to the target to apply"
            + " requested metadata.";
    return new Response(307, headers, Body.of(text.getBytes(StandardCharsets.US_ASCII)));
  }

  /// Adds the name of a link's target to an error about that target.
  static ApiException locate(ApiException problem, ObjectPath target) {
    Headers headers = problem.headers().copy().set("Content-Location", location(target));
    return problem.withHeaders(headers);
  }

  static String location(ObjectPath path) {
    return "/v1" + PercentCoding.encodePath(path.toString());
  }

  static String text(SymlinkFailure failure) {
    return switch (failure.reason()) {
      case TOO_LONG ->
          "Too many levels of symbolic links, maximum allowed is " + SymlinkFailure.MAX_STEPS;
      case NO_TARGET -> TARGET + " does not exist";
      case OTHER_LINK -> ETAG + " headers do not match";
      case OTHER_CONTENT ->
          "Object Etag '%s' does not match %s header '%s'"
              .formatted(failure.found(), ETAG, failure.wanted());
    };
  }
}
