package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.classes.BucketStorage;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PolicyChanges;

/// Adds Martlet's change of the storage policy in place to the requests to containers: a POST with
/// `X-Change-Storage-Policy` starts it, and HEAD shows its progress to owners.
public final class PolicyChangeController implements Controller {
  public static final String CHANGE = "X-Change-Storage-Policy";
  private static final String STATE = "X-Storage-Policy-Change";

  private final Controller containers;
  private final BucketStorage storage;

  /// @param containers also checks the right to the change
  public PolicyChangeController(Controller containers, BucketStorage storage) {
    this.containers = containers;
    this.storage = storage;
  }

  @Override
  public Set<String> methods() {
    return containers.methods();
  }

  @Override
  public void authorize(RequestContext request) {
    containers.authorize(request);
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    String name = request.headers().get(CHANGE);
    if (name != null) {
      return change(request, name);
    }
    Response response = containers.handle(request);
    if (request.method().equals("HEAD")
        && response.headers().contains(ListingAttributes.BODY_POLICY)
        && request.owns(request.path().account())) {
      showProgress(request.path(), response.headers());
    }
    return response;
  }

  private Response change(RequestContext request, String name)
      throws IOException, InterruptedException {
    if (!request.method().equals("POST")) {
      throw ApiException.badRequest(
          CHANGE + " needs a POST to a container that exists. A new one takes X-Storage-Policy.");
    }
    StoragePolicy policy = storage.possible(request.path(), name);
    Response response = containers.handle(request);
    storage.change(new SwiftCaller(request), request.path(), policy);
    return response;
  }

  private void showProgress(ObjectPath container, Headers response) throws InterruptedException {
    try {
      storage
          .progress(container)
          .ifPresentOrElse(status -> show(status, response), () -> response.set(STATE, "done"));
    } catch (Failure away) {
      response.set(STATE, "unknown");
    }
  }

  private static void show(PolicyChanges.Status status, Headers response) {
    response
        .set(STATE, status.waiting().isEmpty() ? "moving" : "waiting")
        .set(STATE + "-Done", status.done())
        .set(STATE + "-Left", status.left())
        .set(STATE + "-Failed", status.failed());
  }
}
