package org.martlet.storageservice.rights;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Action.Need;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.PolicyRequest;

/// Finds the effects by which a sender could get round the policy of its credential, or a `Deny`
/// of its own policies: those that give rights to others, or let the cluster act later.
final class Widening {
  private static final List<Action> OF_POLICIES =
      Stream.of(Action.values())
          .filter(action -> action.isInPolicies() && !action.replicates())
          .toList();
  private static final List<Action> OF_ACLS =
      OF_POLICIES.stream()
          .filter(
              action ->
                  Set.of(Need.READ_ACL, Need.SIGNED_READER, Need.WRITE_ACL).contains(action.need()))
          .toList();

  /// The most actions that a message names.
  private static final int NAMED = 3;

  private Widening() {}

  /// @return what the sender lacks, in words; empty if the effect passes nothing on that it lacks
  static Optional<String> lack(
      Effect effect, PolicyRequest request, Attached attached, Limit limit) {
    if (Limit.policies(limit).isEmpty() && !attached.restricts()) {
      return Optional.empty();
    }
    return switch (effect.action()) {
      // These reach beyond one bucket.
      case CHANGE_ACCOUNT, MANAGE_ACCOUNT, CONFIGURE_CONTAINER, PUT_INVENTORY_CONFIGURATION ->
          Optional.of("a credential without a policy, of a user under no Deny");
      default -> {
        List<Action> lacking =
            passedOn(effect).stream()
                .filter(action -> !isFreeTo(action, request, attached, limit))
                .limit(NAMED + 1)
                .toList();
        yield lacking.isEmpty() ? Optional.empty() : Optional.of(inWords(lacking, request));
      }
    };
  }

  private static String inWords(List<Action> actions, PolicyRequest request) {
    boolean isOfAll =
        request.path().object() == null
            && actions.stream().anyMatch(one -> one.on() == Action.On.OBJECT);
    return actions.stream().limit(NAMED).map(Action::text).collect(Collectors.joining(", "))
        + (actions.size() > NAMED ? " and more" : "")
        + (isOfAll ? " for all objects of the bucket" : "")
        + ", with no condition and no Deny";
  }

  /// Whether a bucket's tags decide about the sender's rights. To change them is then as much as to
  /// change its policy. That holds for all its tags: a request that keeps the compared ones could
  /// undo an owner's change of the same moment.
  static boolean isPossibleByTags(BucketRules rules, Attached attached, Limit limit) {
    return rules.policy().filter(BucketPolicy::comparesBucketTags).isPresent()
        || attached.and(limit).stream().anyMatch(IdentityPolicy::comparesBucketTags);
  }

  /// What others, or the cluster, may do to the effect's bucket or object afterwards.
  private static List<Action> passedOn(Effect effect) {
    boolean opens = !effect.isTentative() && !effect.isPrivate();
    return switch (effect.action()) {
      case PUT_BUCKET_POLICY,
          DELETE_BUCKET_POLICY,
          PUT_BUCKET_PUBLIC_ACCESS_BLOCK,
          PUT_BUCKET_OWNERSHIP_CONTROLS ->
          OF_POLICIES;
      case PUT_BUCKET_ACL -> opens ? OF_ACLS : List.of();
      case PUT_OBJECT_ACL, PUT_OBJECT_VERSION_ACL -> opens ? List.of(Action.GET_OBJECT) : List.of();
      case PUT_LIFECYCLE_CONFIGURATION ->
          List.of(Action.DELETE_OBJECT, Action.DELETE_OBJECT_VERSION);
      case PUT_REPLICATION_CONFIGURATION ->
          effect.of(PolicyRequest.EACH_FROM) == null
              ? List.of()
              : List.of(Action.GET_OBJECT, Action.GET_OBJECT_VERSION);
      case PUT_BUCKET_NOTIFICATION -> List.of(Action.LIST_BUCKET);
      default -> List.of();
    };
  }

  private static boolean isFreeTo(
      Action action, PolicyRequest request, Attached attached, Limit limit) {
    PolicyRequest other =
        new PolicyRequest(action, request.path(), request.sender(), false, request.facts());
    return attached.policies().values().stream().noneMatch(policy -> policy.mayDeny(other))
        && Limit.policies(limit).stream().allMatch(policy -> policy.alwaysAllows(other));
  }
}
