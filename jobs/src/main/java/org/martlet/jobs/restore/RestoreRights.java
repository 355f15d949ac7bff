package org.martlet.jobs.restore;

import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.Action;

/// What a user needs to see or to restore the names with a prefix. The job acts later, so each
/// right must hold for all of them.
///
/// - Errors: a [Failure] that names a missing right, or says that there is no bucket.
record RestoreRights(Caller caller, ObjectPath bucket, ContainerInfo info) {

  private static final List<Action> ON_EACH =
      List.of(
          Action.GET_OBJECT, Action.GET_OBJECT_VERSION, Action.PUT_OBJECT, Action.DELETE_OBJECT);

  boolean maySee(String prefix) {
    return caller.may(listing(prefix), info);
  }

  void mustSee(String prefix) {
    must(listing(prefix), info, "");
  }

  void mustRestore(String prefix) {
    mustSee(prefix);
    for (Action action : ON_EACH) {
      // An object's ACL can take back what the bucket gives to everybody.
      must(
          Effect.onEach(action, bucket, prefix),
          info.forObject(PublicAcl.NOBODY),
          prefix.isEmpty() ? " for all objects of the bucket" : " for all objects with the prefix");
    }
  }

  void mustSteerLifecycle() {
    must(
        Effect.of(Action.PUT_LIFECYCLE_CONFIGURATION, bucket),
        info,
        ", to pause or resume the bucket's lifecycle rules");
  }

  /// Only an owner who is under no limit and no `Deny` may change the account.
  RestoreOrder.Reach reach() {
    if (!caller.may(
        Effect.of(Action.CHANGE_ACCOUNT, ObjectPath.account(bucket.account())),
        ContainerInfo.missing())) {
      return RestoreOrder.Reach.PREFIX;
    }
    return caller.setsQuotasOf(bucket.account())
        ? RestoreOrder.Reach.CLUSTER
        : RestoreOrder.Reach.ACCOUNT;
  }

  private Effect listing(String prefix) {
    return Effect.listing(
        Action.LIST_BUCKET_VERSIONS, bucket, ListingPart.first(History.ROWS).withPrefix(prefix));
  }

  private void must(Effect effect, ContainerInfo container, String scope) {
    try {
      caller.must(effect, container);
    } catch (Failure unknown) {
      throw unknown;
    } catch (RuntimeException denial) {
      throw new Failure(
          Failure.Kind.DENIED, "This takes the right " + effect.action().text() + scope + ".");
    }
    if (!info.exists()) {
      throw new Failure(Failure.Kind.MISSING, "There is no such bucket.");
    }
  }
}
