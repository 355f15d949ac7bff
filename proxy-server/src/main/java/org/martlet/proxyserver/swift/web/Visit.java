package org.martlet.proxyserver.swift.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;

/// One request to a website, with the further requests that it needs.
///
/// @param next answers this request and the further ones
/// @param path a container or an object
record Visit(
    RequestContext request, Filter.Next next, ObjectPath path, WebSite site, SiteScope scope) {
  boolean endsWithSlash() {
    return request.rawPath().endsWith("/");
  }

  /// The answer that the request gets without a website.
  Response asItIs() throws IOException, InterruptedException {
    return answer(request);
  }

  /// Requests an object of the same container.
  Response ask(String method, String object, Headers headers)
      throws IOException, InterruptedException {
    return answer(
        request.inner(
            method, container() + "/" + PercentCoding.encodePath(object), headers, Body.empty()));
  }

  /// Requests the names directly in a folder.
  ///
  /// @param more further parameters of the query
  Response list(String prefix, String more) throws IOException, InterruptedException {
    String query = "?format=json&delimiter=/&prefix=" + PercentCoding.encode(prefix) + more;
    return answer(request.inner("GET", container() + query, new Headers(), Body.empty()));
  }

  private String container() {
    return "/v1/" + PercentCoding.encodePath(path.account() + "/" + path.container());
  }

  private Response answer(RequestContext asked) throws IOException, InterruptedException {
    try {
      return next.handle(asked);
    } catch (ApiException e) {
      asked.failures().answered(e.status(), e);
      return ErrorResponses.of(e);
    }
  }

  /// Redirects a browser to the folder's own URL, so that relative links in its page work.
  Response sendOn() {
    return ErrorResponses.of(
        new ApiException(
            301, null, Headers.of("Location", request.clientPath() + "/" + scope.query())));
  }

  /// Replaces an error with the owner's page for that status, if there is one that the client may
  /// read.
  Response withErrorPage(Response problem) throws IOException, InterruptedException {
    String name = site.pageFor(problem.status());
    if (problem.status() < 400 || name.isEmpty() || !scope.contains(name)) {
      return problem;
    }
    Response page = ask(request.method(), name, new Headers());
    if (!page.isSuccess()) {
      page.body().close();
      return problem;
    }
    problem.body().close();
    return new Response(problem.status(), page.headers(), page.body());
  }

  /// Finishes the page of a folder. At a container's URL it depends on `Accept`: other clients get
  /// the listing. With a TempURL, a browser would save it unless it is marked as inline.
  Response asFolder(Response page) {
    if (request.isGranted()) {
      page.headers().setIfAbsent("Content-Disposition", "inline");
    }
    if (page.status() == 200 && path.object() == null && !request.query().contains("format")) {
      page.headers().set("Vary", "Accept");
    }
    return page;
  }

  /// The folder's name in its page.
  String title(String prefix) {
    String plain = "/v1/" + path.account() + "/" + path.container();
    return (site.label().isEmpty() ? plain : site.label()) + "/" + prefix;
  }

  /// The URL of a folder's style sheet. A relative one is below the container.
  String css(String prefix) {
    String css = site.css();
    String bytes = new String(css.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    String encoded = PercentCoding.encodeLatin1(bytes, ":/");
    boolean isFull =
        css.isEmpty()
            || css.startsWith("/")
            || css.startsWith("http://")
            || css.startsWith("https://");
    int depth = (int) prefix.chars().filter(c -> c == '/').count();
    return isFull ? encoded : "../".repeat(depth) + encoded;
  }
}
