package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.ObjectRenames;
import org.martlet.storageservice.object.Objects.Stored;

/// Answers COPY with `X-Rename-To`, Martlet's request to rename an object, and passes all other
/// requests on to another controller.
///
/// The request has no `Destination`, so a server that lacks the feature refuses it, and makes no
/// copy with other rights.
public final class RenameController implements Controller {
  static final String TO = "X-Rename-To";
  private static final String DRY_RUN = "X-Rename-Dry-Run";

  /// Beginnings of the names of headers that select or change something in a copy.
  private static final List<String> OF_COPIES =
      List.of(
          "Destination",
          "If-",
          "Range",
          "X-Delete-",
          "X-Detect-",
          "X-Fresh-",
          "X-If-",
          "X-Object-",
          "X-Symlink-");

  private final Controller objects;
  private final ObjectRenames renames;
  private final Constraints constraints;

  /// @param objects answers all other requests
  public RenameController(Controller objects, ObjectRenames renames, Constraints constraints) {
    this.objects = objects;
    this.renames = renames;
    this.constraints = constraints;
  }

  @Override
  public Set<String> methods() {
    return objects.methods();
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Headers headers = request.headers();
    if (!headers.contains(TO) && !headers.contains(DRY_RUN)) {
      return objects.handle(request);
    }
    mustOnlyRename(request);
    ObjectPath from = request.path();
    ObjectPath to = newName(from, headers);
    constraints.checkNames(to);
    SwiftCaller caller = new SwiftCaller(request);
    if (RequestFlags.isTrue(headers, DRY_RUN)) {
      renames.check(caller, from, to);
      return Response.empty(204);
    }
    return Response.empty(201, versionOf(renames.rename(caller, from, to)));
  }

  static ObjectPath newName(ObjectPath from, Headers headers) {
    return ObjectCopier.objectPath(from.account(), headers.getOr(TO, ""), TO);
  }

  private static Headers versionOf(Stored stored) {
    return stored.isVersion()
        ? Headers.of(VersionController.VERSION, stored.at().internal())
        : new Headers();
  }

  private static void mustOnlyRename(RequestContext request) throws InterruptedException {
    if (!request.method().equals("COPY") || !request.received().rawQuery().isEmpty()) {
      throw ApiException.badRequest(TO + " needs the method COPY, and a URL without a query.");
    }
    for (String name : request.headers().names()) {
      if (OF_COPIES.stream().anyMatch(prefix -> FieldName.startsWith(name, prefix))) {
        throw ApiException.badRequest("A rename changes only the name: it takes no " + name + ".");
      }
    }
    ObjectController.refuseBody(request, "A rename takes no body.");
  }
}
