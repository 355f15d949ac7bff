package org.martlet.proxyserver.swift;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;

/// Finds what the sender of a request can never do in a container, so that a page need not offer it.
/// What depends on names or conditions is not reported.
record DeniedActions(RequestContext request, ContainerInfo container) {
  /// The name of an object that no rule names.
  private static final String ANY = "?/?";

  private static final ImmutableMap<String, List<Action>> KINDS =
      ImmutableMap.of(
          "write", List.of(Action.PUT_OBJECT),
          "delete", List.of(Action.DELETE_OBJECT),
          "abort", List.of(Action.ABORT_MULTIPART_UPLOAD),
          "tag", List.of(Action.PUT_OBJECT_TAGGING, Action.PUT_OBJECT_VERSION_TAGGING),
          "acl", List.of(Action.PUT_OBJECT_ACL),
          "lock", List.of(Action.PUT_OBJECT_RETENTION, Action.PUT_OBJECT_LEGAL_HOLD),
          "delete-versions", List.of(Action.DELETE_OBJECT_VERSION),
          "delete-bucket", List.of(Action.DELETE_BUCKET),
          "configure",
              Stream.of(Action.values())
                  .filter(one -> one.on() == Action.On.BUCKET && one.text().startsWith("s3:Put"))
                  .toList());

  /// The words of `X-Container-Denied`, for a sender who does not own the account.
  List<String> words() {
    Stream<String> denied =
        KINDS.entrySet().stream()
            .filter(kind -> kind.getValue().stream().noneMatch(this::mayBeAllowed))
            .map(Map.Entry::getKey);
    return Stream.concat(Stream.of("own"), denied).toList();
  }

  private boolean mayBeAllowed(Action action) {
    ObjectPath path = request.path();
    String name = String.valueOf(path.container());
    Optional<Principal> sender = request.principalIn(path.account());
    PolicyRequest asked = new PolicyRequest(action, path, sender, true, request.facts());
    boolean hasGrant =
        container.rules().policy().filter(policy -> policy.mayAllow(sender, action)).isPresent()
            || request.identityPolicies().stream()
                .flatMap(policy -> policy.bucketsAllowing(asked).stream())
                .anyMatch(buckets -> buckets.contains(name));
    ObjectPath target =
        action.on() == Action.On.OBJECT ? ObjectPath.object(path.account(), name, ANY) : path;
    return hasGrant
        || new SwiftCaller(request)
            .may(Effect.of(action, target), container.withBucketPolicy(Optional.empty()));
  }
}
