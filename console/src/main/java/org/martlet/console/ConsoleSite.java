package org.martlet.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.Sha256;

/// The console's pages, scripts and fonts, from the class path.
///
/// Browsers run only these scripts. One script must be in the page itself, because it says where
/// the libraries are; the security policy allows it by its hash.
///
/// - Threads: any.
final class ConsoleSite {
  /// Maven Central has no current release of Preact, and the build must not need npm. So this folder
  /// has unchanged files of the npm package, which `console/check` compares and refreshes.
  private static final String PREACT = "/third-party/preact/";

  private static final String HTM = "/META-INF/resources/_static/htm/3.1.1/";

  /// The files from libraries; all others are in `console/`.
  static final Map<String, String> LIBRARIES =
      Map.of(
          "lib/preact.js", PREACT + "preact.mjs",
          "lib/hooks.js", PREACT + "hooks.mjs",
          "lib/htm.js", HTM + "dist/htm.module.js");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml",
          "woff2", "font/woff2",
          "txt", "text/plain; charset=utf-8");

  private static final Pattern NAME = Pattern.compile("([a-z0-9-]+/){0,2}[a-z0-9-]+\\.([a-z0-9]+)");
  private static final Pattern IMPORT_MAP =
      Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

  @SuppressWarnings("ArrayRecordComponent") // never compared, never changed
  private record Page(byte[] content, byte[] packed, String type, String tag) {}

  private final Map<String, Page> pages = new ConcurrentHashMap<>();
  private final String policy;

  ConsoleSite() {
    String index = new String(read("index.html").orElseThrow(), StandardCharsets.UTF_8);
    Matcher map = IMPORT_MAP.matcher(index);
    if (!map.find()) {
      throw new IllegalStateException("index.html has no import map");
    }
    byte[] hash = Sha256.digest().digest(map.group(1).getBytes(StandardCharsets.UTF_8));
    this.policy =
        "default-src 'none'; script-src 'self' 'sha256-"
            + Base64.getEncoder().encodeToString(hash)
            + "'; style-src 'self'; font-src 'self'; img-src 'self' blob:; media-src 'self';"
            + " connect-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'self';"
            + " frame-ancestors 'none'; require-trusted-types-for 'script';"
            + " trusted-types martlet";
  }

  /// @param path without the leading slash
  Response answer(Request request, String path) {
    boolean isHead = request.method().equals("HEAD");
    if (!isHead && !request.method().equals("GET")) {
      return Response.empty(405, guarded(Headers.of("Allow", "GET, HEAD")));
    }
    Optional<Page> found = page(path.isEmpty() ? "index.html" : path);
    if (found.isEmpty()) {
      Response missing = Response.text(404, "The console has no such page.\n");
      guarded(missing.headers());
      return missing;
    }
    Page page = found.get();
    Headers headers =
        guarded(
            Headers.of("Content-Type", page.type(), "Cache-Control", "no-cache")
                .add("ETag", page.tag()));
    if (request.headers().getOr("If-None-Match", "").contains(page.tag())) {
      return Response.empty(304, headers);
    }
    boolean packed =
        page.packed().length < page.content().length
            && request.headers().getOr("Accept-Encoding", "").contains("gzip");
    if (packed) {
      headers.set("Content-Encoding", "gzip");
    }
    headers.set("Vary", "Accept-Encoding");
    byte[] content = packed ? page.packed() : page.content();
    return isHead
        ? Response.empty(200, headers.set("Content-Length", content.length))
        : new Response(200, headers, Bodies.sliced(content, () -> {}));
  }

  private Headers guarded(Headers headers) {
    return headers
        .set("Content-Security-Policy", policy)
        .set("Cross-Origin-Opener-Policy", "same-origin")
        .set("Referrer-Policy", "no-referrer")
        .set("X-Content-Type-Options", "nosniff");
  }

  private Optional<Page> page(String name) {
    Page known = pages.get(name);
    if (known != null) {
      return Optional.of(known);
    }
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String type = TYPES.get(parts.group(2));
    Optional<Page> read =
        type == null
            ? Optional.empty()
            : read(name).map(content -> new Page(content, packed(content), type, tag(content)));
    read.ifPresent(page -> pages.put(name, page));
    return read;
  }

  private static byte[] packed(byte[] content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(content);
    } catch (IOException e) {
      throw new IllegalStateException("memory cannot fail", e);
    }
    return packed.toByteArray();
  }

  private static String tag(byte[] content) {
    return '"' + Sha256.hex(content).substring(0, 24) + '"';
  }

  static Optional<byte[]> read(String name) {
    String resource = LIBRARIES.getOrDefault(name, "/console/" + name);
    try (InputStream in = ConsoleSite.class.getResourceAsStream(resource)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new IllegalStateException("cannot read " + resource, e);
    }
  }
}
