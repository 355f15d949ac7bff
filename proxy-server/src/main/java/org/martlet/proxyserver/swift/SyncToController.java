package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.remote.SourceFault;
import org.martlet.remote.sync.Realm;
import org.martlet.remote.sync.SyncTo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.mirror.Mirrors;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.sync.Realms;

/// Adds `X-Container-Sync-To` to the requests to containers. The container's mirror is its only
/// stored form, so the header is shown exactly as long as there is one.
///
/// @param next also checks the rights, and removes the header from requests of others than owners
public record SyncToController(
    Controller next, Containers containers, Realms realms, Mirrors mirrors) implements Controller {

  private static final String HEADER = "X-Container-Sync-To";
  private static final String REMOVAL = "X-Remove-Container-Sync-To";
  private static final String STATE = "X-Container-Sync-State";

  /// The note of the mirror's rule that has the owner's spelling.
  private static final String WRITTEN = "sync_to";

  @Override
  public Set<String> methods() {
    return next.methods();
  }

  @Override
  public void authorize(RequestContext request) {
    next.authorize(request);
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Headers headers = request.headers();
    if (Set.of("PUT", "POST").contains(request.method())
        && (headers.contains(HEADER) || headers.contains(REMOVAL))) {
      return change(request, headers.getOr(HEADER, ""));
    }
    Response response = next.handle(request);
    for (Mirror mirror : mirrorsIn(response.headers())) {
      if (mirror.target().kind() == MirrorTarget.Kind.SWIFT
          && request.controls(request.path().account())) {
        response.headers().set(HEADER, mirror.rules().getFirst().notes().getOrDefault(WRITTEN, ""));
        if (mirror.broken()) {
          response.headers().set(STATE, "broken");
        }
      }
    }
    return response;
  }

  private static List<Mirror> mirrorsIn(Headers container) {
    try {
      return MirrorSettings.read(container::get);
    } catch (IllegalArgumentException ofLaterRelease) {
      return List.of();
    }
  }

  private Response change(RequestContext request, String value)
      throws IOException, InterruptedException {
    Map<MirrorTarget, List<MirrorRule>> wanted =
        value.isEmpty() ? Map.of() : Map.of(target(request, value), List.of(rule(value)));
    // This clears a value that an earlier release has stored without acting on it.
    request.headers().set(HEADER, "");
    Response response = next.handle(request);
    try {
      mirrors.replace(
          new SwiftCaller(request), request.path(), Set.of(MirrorTarget.Kind.SWIFT), wanted);
    } catch (SourceFault e) {
      throw new IllegalStateException("a container sync begins without asking its destination", e);
    }
    return response;
  }

  /// The texts are Swift's.
  private MirrorTarget target(RequestContext request, String value) {
    SyncTo to;
    try {
      to = SyncTo.parse(value);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
    ObjectPath path = request.path();
    Realm realm =
        realms
            .find(to.realm(), path.account())
            .orElseThrow(() -> ApiException.badRequest("No realm key for '" + to.realm() + "'"));
    if (realm.url(to.cluster()).isEmpty()) {
      throw ApiException.badRequest(
          "No cluster endpoint for '" + to.realm() + "' '" + to.cluster() + "'");
    }
    ContainerInfo container = containers.known(path);
    if (ContainerVersioning.of(container) != Versioning.NEVER
        || !request.headers().getOr("X-Versions-Enabled", "").isEmpty()) {
      throw ApiException.badRequest(
          "Cannot configure container sync on a container with object versioning configured.");
    }
    new SwiftCaller(request).must(Effect.onEach(Action.GET_OBJECT, path, ""), container);
    return to.target();
  }

  private static MirrorRule rule(String written) {
    MirrorRule all = MirrorRule.forAll(MirrorRule.Option.values());
    return new MirrorRule(
        all.id(),
        true,
        0,
        all.filter(),
        all.options(),
        "",
        "",
        Map.of(WRITTEN, written),
        all.added());
  }
}
