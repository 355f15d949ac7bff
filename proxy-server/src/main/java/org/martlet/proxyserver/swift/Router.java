package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Action;

/// Parses a URL (`/v1/<account>[/<container>[/<object>]]`), checks whether the request is allowed,
/// and passes it to the controller for that kind of resource.
///
/// The path is percent-decoded before it is split, as in Swift, so an encoded slash separates
/// names, too.
public final class Router implements Filter.Next {
  private static final Set<String> VERSIONS = Set.of("v1", "v1.0");
  private static final Set<String> NAMING = Set.of("PUT", "POST");

  private final Controller accounts;
  private final Controller containers;
  private final Controller objects;
  private final Constraints constraints;
  private final SwiftCors cors;

  public Router(
      Controller accounts,
      Controller containers,
      Controller objects,
      Constraints constraints,
      SwiftCors cors) {
    this.accounts = accounts;
    this.containers = containers;
    this.objects = objects;
    this.constraints = constraints;
    this.cors = cors;
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    ObjectPath path = parse(request.rawPath());
    request.route(path);

    try {
      return answer(request, controller(path));
    } catch (Failure failure) {
      throw Failures.answer(failure);
    }
  }

  private Response answer(RequestContext request, Controller controller)
      throws IOException, InterruptedException {
    String method = request.method();
    if (method.equals("OPTIONS")) {
      return options(request, controller);
    }
    if (!controller.methods().contains(method)) {
      throw new ApiException(405, null, Headers.of("Allow", allow(controller)));
    }
    controller.authorize(request);
    if (NAMING.contains(method)) {
      constraints.checkNames(request.path());
    }
    if (!SwiftCors.isAsked(request)) {
      return controller.handle(request);
    }
    SwiftCors.Rules rules = cors.rules(request);
    return cors.shown(request, rules, withErrors(request, controller));
  }

  /// Adds CORS fields to errors as well, so that web pages can read them.
  private static Response withErrors(RequestContext request, Controller controller)
      throws IOException, InterruptedException {
    try {
      return controller.handle(request);
    } catch (Failure failure) {
      return error(request, Failures.answer(failure));
    } catch (ApiException refusal) {
      return error(request, refusal);
    }
  }

  private static Response error(RequestContext request, ApiException problem) {
    request.audit().because(problem);
    request.failures().answered(problem.status(), problem);
    return ErrorResponses.of(problem);
  }

  private Controller controller(ObjectPath path) {
    if (path.object() != null) {
      return objects;
    }
    return path.container() != null ? containers : accounts;
  }

  private Response options(RequestContext request, Controller controller) {
    request.authorize(Action.GET_OPTIONS, request.path().account());
    if (!SwiftCors.isAsked(request)) {
      return Response.empty(
          200, Headers.of("Allow", allow(controller), "Content-Type", "text/html; charset=UTF-8"));
    }
    // As in Swift, web pages cannot use COPY. PUT with X-Copy-From does the same.
    Set<String> methods = new HashSet<>(controller.methods());
    methods.remove("COPY");
    methods.add("OPTIONS");
    return cors.preflight(request, methods, allow(controller));
  }

  private static String allow(Controller controller) {
    Set<String> methods = new TreeSet<>(controller.methods());
    methods.add("OPTIONS");
    return String.join(", ", methods);
  }

  /// The account, container or object that a URL's path names.
  ///
  /// @throws ApiException 400, 404 or 412 in the same cases as Swift
  public static ObjectPath parse(String rawPath) {
    String path =
        PercentCoding.decodeName(originForm(rawPath))
            .orElseThrow(() -> new ApiException(412, "Invalid UTF8 or contains NULL"));
    String[] parts = path.split("/", 5);
    if (parts.length < 2 || !parts[0].isEmpty() || parts[1].isEmpty()) {
      throw new ApiException(404);
    }
    if (VERSIONS.contains(parts[1]) && parts.length > 2 && parts[2].isEmpty()) {
      throw new ApiException(404);
    }
    String account = part(parts, 2).orElseThrow(Router::badUrl);
    if (!VERSIONS.contains(parts[1])) {
      throw new ApiException(400);
    }
    Optional<String> container = part(parts, 3);
    Optional<String> object = part(parts, 4);
    if (container.isEmpty() && object.isPresent()) {
      throw badUrl();
    }
    return new ObjectPath(account, container.orElse(null), object.orElse(null));
  }

  /// Drops scheme and host from a target in absolute form.
  private static String originForm(String rawPath) {
    if (rawPath.startsWith("/")) {
      return rawPath;
    }
    int scheme = rawPath.indexOf("://");
    int slash = scheme < 0 ? -1 : rawPath.indexOf('/', scheme + 3);
    return slash < 0 ? rawPath : rawPath.substring(slash);
  }

  private static Optional<String> part(String[] parts, int i) {
    return parts.length > i && !parts[i].isEmpty() ? Optional.of(parts[i]) : Optional.empty();
  }

  private static ApiException badUrl() {
    return new ApiException(412, "Bad URL");
  }
}
