package org.martlet.proxyserver.swift.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.swift.Failures;
import org.martlet.proxyserver.swift.SelectorCheck;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Limit.KeyScope;

/// Temporary URLs: allows requests whose URL an owner of the account has signed. Each URL is valid
/// for one method and until a certain time: `?temp_url_sig=…&temp_url_expires=…`.
///
/// The signature replaces a token; if the request has one, it is ignored. Other parameters of the
/// query are not signed, so this filter removes them, and refuses a change that depends on them.
public final class TempUrls implements Filter {
  private static final Set<String> READING = Set.of("GET", "HEAD");

  /// Headers that refer to other objects. With them, a URL for writing one object could read
  /// others.
  private static final List<String> LEADING_ELSEWHERE =
      List.of("X-Object-Manifest", "X-Symlink-Target", "X-Copy-From");

  private final TempUrlConfig config;
  private final TempUrlKeys keys;
  private final BiPredicate<String, String> authors;
  private final InstantSource clock;

  /// @param authors tells by a link's sealed user and its account whether the link still works
  public TempUrls(
      TempUrlConfig config,
      TempUrlKeys keys,
      BiPredicate<String, String> authors,
      InstantSource clock) {
    this.authors = authors;
    this.config = config;
    this.keys = keys;
    this.clock = clock;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (request.method().equals("OPTIONS") || !TempUrl.isMeant(request.query())) {
      return next.handle(request);
    }
    Optional<TempUrl> url = TempUrl.of(request);
    Optional<KeyScope> scope = url.flatMap(given -> scope(request, given));
    if (url.isEmpty() || scope.isEmpty()) {
      return invalid(request);
    }
    if (READING.contains(request.method())) {
      return shown(request, url.get(), read(request, url.get(), scope.get(), next));
    }
    for (String name : LEADING_ELSEWHERE) {
      if (request.headers().contains(name)) {
        return text(400, "The header '" + name + "' is not allowed in this tempurl");
      }
    }
    SelectorCheck.refuseParameters(request, "a change with a temporary URL");
    return passOn(request, request.rawPath(), scope.get(), next);
  }

  /// A share link opens segments in other containers only for the object that its user has shared,
  /// and not for one that somebody has put in its place.
  private Response read(RequestContext request, TempUrl url, KeyScope scope, Next next)
      throws IOException, InterruptedException {
    String target = request.rawPath() + url.queryOfLinks(request.query());
    if (url.sharedEtag().isPresent()) {
      Response shared = passOn(request, target, scope.withSegments(), next);
      if (shared.headers().getOr("ETag", "").replace("\"", "").equals(url.sharedEtag().get())) {
        return shared;
      }
      shared.body().close();
    }
    return passOn(request, target, scope, next);
  }

  private Optional<KeyScope> scope(RequestContext request, TempUrl url) {
    boolean inForce =
        config.methods().contains(request.method())
            && config.digests().contains(url.signature().digest())
            && url.expires() >= clock.instant().getEpochSecond()
            && url.allows(request.source());
    if (!inForce) {
      return Optional.empty();
    }
    List<byte[]> messages = signedFor(request.method()).stream().map(url::message).toList();
    try {
      String account = url.object().account();
      return keys.scope(url.object(), url.signature(), messages)
          .filter(any -> url.sealedAuthor().map(user -> authors.test(user, account)).orElse(true));
    } catch (Failure failure) {
      throw Failures.answer(failure);
    }
  }

  /// The methods whose signature allows this one: the right to read or write an object includes
  /// HEAD.
  private static List<String> signedFor(String method) {
    return method.equals("HEAD") ? List.of("HEAD", "GET", "POST", "PUT") : List.of(method);
  }

  private Response passOn(RequestContext request, String target, KeyScope scope, Next next)
      throws IOException, InterruptedException {
    Headers headers = request.headers().copy();
    config.incoming().apply(headers);
    RequestContext plain = request.inner(request.method(), target, headers, request.body());
    plain.grant(scope);
    try {
      return next.handle(plain);
    } finally {
      plain.policy().ifPresent(request::concerns);
    }
  }

  /// Removes headers that the user of the URL must not see, and adds a file name, so that browsers
  /// save the object.
  private Response shown(RequestContext request, TempUrl url, Response response) {
    Headers headers = response.headers();
    config.outgoing().apply(headers);
    if (response.isSuccess()) {
      boolean inline = request.query().contains("inline");
      String filename = request.query().first("filename").orElse("");
      String own = headers.getOr("Content-Disposition", "");
      if (inline || !filename.isEmpty()) {
        headers.set("Content-Disposition", disposition(inline ? "inline" : "attachment", filename));
      } else if (own.isEmpty()) {
        headers.set("Content-Disposition", disposition("attachment", lastName(url.path())));
      }
      headers.set("Expires", HttpDate.format(url.expires()));
    }
    if (url.author().isPresent()) {
      // A share link can be ended before it expires, so caches must ask again each time.
      headers.set("Cache-Control", "private, no-cache").remove("Expires");
    }
    return response;
  }

  private static String disposition(String how, String filename) {
    if (filename.isEmpty()) {
      return how;
    }
    String encoded = PercentCoding.encodePath(filename);
    String plain = encoded.replace("%20", " ");
    return how + "; filename=\"" + plain + "\"; filename*=UTF-8''" + encoded;
  }

  private static String lastName(String path) {
    String name = path.replaceFirst("/+$", "");
    return name.substring(name.lastIndexOf('/') + 1);
  }

  /// The answer to a URL that does not open what it names.
  public static Response invalid(RequestContext request) {
    request.audit().because("the TempURL is not valid, or has expired");
    boolean isHead = request.method().equals("HEAD");
    return unauthorized(isHead ? "" : "401 Unauthorized: Temp URL invalid\n");
  }

  /// @param text a fixed text, without anything that a client sent
  static Response unauthorized(String text) {
    Response response = text(401, text);
    response.headers().set("Www-Authenticate", "Swift realm=\"unknown\"");
    return response;
  }

  private static Response text(int status, String text) {
    return new Response(
        status,
        Headers.of("Content-Type", "text/html; charset=UTF-8"),
        Body.of(text.getBytes(StandardCharsets.UTF_8)));
  }
}
