package org.martlet.proxyserver.swift.web;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.proxyserver.swift.Router;
import org.martlet.proxyserver.swift.access.TempUrls;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// Shows containers as websites, for requests without a token or with `X-Web-Mode: true`.
///
/// A TempURL with a prefix opens the pages and listings below that prefix. One for a single object
/// opens no website.
///
/// - Source: Swift's documentation of its staticweb middleware, and the answers of Swift 2.30.
public final class StaticWeb implements Filter {
  private static final Set<String> METHODS = Set.of("GET", "HEAD");

  private final InfoCache cache;
  private final ExecutorService executor;

  /// @param executor runs each task on a thread of its own
  public StaticWeb(InfoCache cache, ExecutorService executor) {
    this.cache = cache;
    this.executor = executor;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    boolean asked = RequestFlags.isTrue(request.headers(), "X-Web-Mode");
    boolean isWanted = asked || request.signedIn().isEmpty();
    if (!METHODS.contains(request.method()) || !isWanted) {
      return next.handle(request);
    }
    Optional<Visit> visit = SiteScope.of(request).flatMap(scope -> visit(request, next, scope));
    boolean hasFolders = visit.filter(to -> to.site().hasFolders()).isPresent();
    if (request.isGranted() && !hasFolders && Router.parse(request.rawPath()).object() == null) {
      // A TempURL opens a container only as a website.
      return TempUrls.invalid(request);
    }
    if (visit.isEmpty()) {
      return next.handle(request);
    }
    return visit.get().path().object() == null
        ? container(visit.get(), asked)
        : object(visit.get());
  }

  /// The visit, if a request is for a container that exists, or for something in it.
  private Optional<Visit> visit(RequestContext request, Next next, SiteScope scope) {
    try {
      ObjectPath path = Router.parse(request.rawPath());
      if (path.container() == null || !cache.containerOf(path).exists()) {
        return Optional.empty();
      }
      return Optional.of(
          new Visit(request, next, path, WebSite.of(cache.containerOf(path)), scope));
    } catch (ApiException | Failure e) {
      // The router answers this request with the proper error.
      return Optional.empty();
    }
  }

  private Response container(Visit visit, boolean asked) throws IOException, InterruptedException {
    WebSite site = visit.site();
    if (!site.hasFolders()) {
      return asked ? ErrorResponses.of(404) : visit.withErrorPage(visit.asItIs());
    }
    if (!visit.endsWithSlash()) {
      return visit.sendOn();
    }
    return folder(visit, "");
  }

  private Response object(Visit visit) throws IOException, InterruptedException {
    Response found = visit.asItIs();
    boolean isFolder =
        found.isSuccess() && visit.site().hasFolders() && standsForFolder(visit, found);
    if (found.status() != 404 && !isFolder) {
      return isShown(found) ? found : visit.withErrorPage(found);
    }
    if (!visit.site().hasFolders()) {
      return found;
    }
    found.body().close();
    String name = String.valueOf(visit.path().object());
    if (visit.endsWithSlash()) {
      return folder(visit, name);
    }
    return isFolder(visit, name + "/")
        ? visit.sendOn()
        : visit.withErrorPage(ErrorResponses.of(404));
  }

  private static boolean standsForFolder(Visit visit, Response found) {
    String type = found.headers().getOr("Content-Type", "").split(";", 2)[0].strip();
    String length = found.headers().getOr("Content-Length", "" + found.body().length());
    return type.equals(visit.site().folderType()) && (length.equals("0") || length.equals("1"));
  }

  private static boolean isShown(Response response) {
    return response.status() / 100 == 2 || response.status() == 304 || response.status() == 416;
  }

  /// @param prefix ends with a slash
  private static boolean isFolder(Visit visit, String prefix)
      throws IOException, InterruptedException {
    if (!visit.site().index().isEmpty()) {
      Response index = visit.ask("HEAD", prefix + visit.site().index(), new Headers());
      index.body().close();
      if (index.isSuccess()) {
        return true;
      }
    }
    Response listing = visit.list(prefix, "&limit=1");
    boolean isListed = listing.isSuccess();
    if (!isListed) {
      listing.body().close();
      return false;
    }
    byte[] rows = new BlockingBody(listing.body()).readAll(64 << 10);
    return rows.length > "[]".length();
  }

  /// Answers with the index page of a folder, or with a listing if there is none.
  ///
  /// @param prefix empty for the whole container, otherwise with a slash at its end
  private Response folder(Visit visit, String prefix) throws IOException, InterruptedException {
    String index = visit.site().index();
    if (!index.isEmpty()) {
      Response page =
          visit.ask(visit.request().method(), prefix + index, visit.request().headers());
      if (page.status() != 404) {
        return isShown(page) ? visit.asFolder(page) : visit.withErrorPage(page);
      }
      page.body().close();
    }
    return visit.withErrorPage(listing(visit, prefix));
  }

  private Response listing(Visit visit, String prefix) throws IOException, InterruptedException {
    String title = visit.title(prefix);
    Headers html = Headers.of("Content-Type", "text/html; charset=UTF-8");
    if (!visit.site().isListed()) {
      byte[] page = Html.notListed(title, visit.site().index()).getBytes(StandardCharsets.UTF_8);
      return new Response(404, html, Body.of(page));
    }
    Response rows = visit.list(prefix, "");
    if (!rows.isSuccess()) {
      return rows;
    }
    WebListing listing =
        new WebListing(
            new BlockingBody(rows.body()).stream(),
            () -> again(visit, prefix),
            Html.listingHead(title, visit.css(prefix), visit.scope().up(prefix)),
            prefix.length(),
            visit.scope().query());
    if (listing.isEmpty()) {
      listing.close();
      return ErrorResponses.of(404);
    }
    return visit.asFolder(new Response(200, html, ProducedBody.of(listing, executor)));
  }

  private static InputStream again(Visit visit, String prefix)
      throws IOException, InterruptedException {
    Response rows = visit.list(prefix, "");
    if (!rows.isSuccess()) {
      rows.body().close();
      throw new IOException("a listing cannot be read any more: " + rows.status());
    }
    return new BlockingBody(rows.body()).stream();
  }
}
