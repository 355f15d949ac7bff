package org.martlet.proxyserver.swift;

import com.google.common.base.Strings;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;

/// Checks the rights to a change of a container. Each header field that changes it is an effect,
/// with the action of the same change in the S3 API.
final class ContainerEffects {
  private static final String READ = "X-Container-Read";
  private static final String WRITE = "X-Container-Write";
  private static final String META = "x-container-meta-";

  private ContainerEffects() {}

  /// Removes a container's ACLs from a response if a policy keeps even an owner from reading them.
  static void hideAcls(RequestContext request, ContainerInfo container, Headers response) {
    if ((response.contains(READ) || response.contains(WRITE))
        && !new SwiftCaller(request)
            .may(Effect.of(Action.GET_BUCKET_ACL, request.path()), container)) {
      response.remove(READ).remove(WRITE);
    }
  }

  /// Returns if the sender may make all changes of a PUT, POST or DELETE. Removes from the request
  /// what only owners set, as Swift does for others who may change the container.
  ///
  /// @param request with its ACLs in their stored form
  static void authorize(RequestContext request, ContainerInfo container) {
    SwiftCaller caller = new SwiftCaller(request);
    ObjectPath path = request.path();
    if (request.method().equals("DELETE")) {
      caller.must(Effect.of(Action.DELETE_BUCKET, path), container);
      return;
    }
    Headers headers = request.headers();
    List<Effect> acls =
        Effect.ofAcls(path, after(headers, READ, container), after(headers, WRITE, container));
    if (caller.may(Effect.of(Action.CONFIGURE_CONTAINER, path), container)) {
      boolean setsAcls = acls.stream().allMatch(effect -> caller.may(effect, container));
      OwnerHeaders.hide(request, headers, setsAcls ? List.of(READ, WRITE) : List.of());
    }
    Set<Action> actions = of(headers);
    if (request.method().equals("PUT")) {
      actions.add(Action.CREATE_BUCKET);
    } else if (actions.isEmpty()) {
      // It changes nothing. `swift post` sends it first, and creates the container after a 404.
      boolean mayCreate = caller.may(Effect.of(Action.CREATE_BUCKET, path), container);
      if (!mayCreate) {
        actions.add(Action.CONFIGURE_CONTAINER);
      }
    }
    for (Action action : actions) {
      List<Effect> effects =
          switch (action) {
            case PUT_BUCKET_ACL -> acls;
            case PUT_BUCKET_TAGGING -> List.of(Effect.ofMetadata(path));
            default -> List.of(Effect.of(action, path));
          };
      effects.forEach(effect -> caller.must(effect, container));
    }
  }

  /// One of the container's ACLs as the request leaves it.
  private static String after(Headers request, String name, ContainerInfo container) {
    boolean isRemoved = request.contains("X-Remove-" + name.substring("X-".length()));
    return request.getOr(name, isRemoved ? "" : Strings.nullToEmpty(container.header(name)));
  }

  /// The actions that the header fields of a PUT or POST need.
  static Set<Action> of(Headers request) {
    Set<Action> actions = EnumSet.noneOf(Action.class);
    request.names().forEach(name -> actions.addAll(of(FieldName.lower(name))));
    return actions;
  }

  private static List<Action> of(String given) {
    String field = given.replaceFirst("^x-remove-", "x-");
    if (field.equalsIgnoreCase(READ) || field.equalsIgnoreCase(WRITE)) {
      return List.of(Action.PUT_BUCKET_ACL);
    }
    if (field.startsWith(META + "access-control-")) {
      return List.of(Action.PUT_BUCKET_CORS);
    }
    if (field.startsWith(META + "web-")) {
      return List.of(Action.PUT_BUCKET_WEBSITE);
    }
    if (field.contains("remove-unreferenced-segments")) {
      return List.of(Action.PUT_LIFECYCLE_CONFIGURATION, Action.CONFIGURE_CONTAINER);
    }
    if (given.equalsIgnoreCase(PolicyChangeController.CHANGE)) {
      return List.of(Action.PUT_LIFECYCLE_CONFIGURATION, Action.CHANGE_STORAGE_POLICY);
    }
    if (field.equals("x-versions-enabled")) {
      return List.of(Action.PUT_BUCKET_VERSIONING);
    }
    if (field.startsWith("x-versions-") || field.startsWith("x-history-")) {
      return List.of(Action.PUT_BUCKET_VERSIONING, Action.CONFIGURE_CONTAINER);
    }
    if (field.startsWith(META)
        && !field.startsWith(META + "quota-")
        && !field.startsWith(META + "temp-url-key")) {
      return List.of(Action.PUT_BUCKET_TAGGING);
    }
    return field.startsWith("x-container-")
        ? List.of(Action.PUT_BUCKET_TAGGING, Action.CONFIGURE_CONTAINER)
        : List.of();
  }
}
