package org.martlet.proxyserver.front;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.OpenBuckets;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketRange;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Verdict;

/// The buckets that a sender sees without the right to list all: as at MinIO, those whose top
/// folder or location it may read by its policies.
///
/// Many policies give the location of every bucket only because clients ask for it, as `writeonly`
/// does. That shows a bucket only together with the right to read its objects.
public final class BucketChoice implements OpenBuckets.Choice {
  private static final ListingPart TOP =
      new ListingPart(1000, "", "", "", "/", Optional.empty(), false);

  /// A name that no policy has.
  private static final String ANY = "?";

  private final RequestContext request;
  private final PolicyRequest.Facts facts;
  private final Caller caller;
  private final Effect listingAll;
  private final List<BucketRange> ranges = new ArrayList<>();
  private final boolean locatesAll;
  private final boolean needsTags;

  private BucketChoice(
      RequestContext request, Caller caller, Effect listingAll, List<IdentityPolicy> policies) {
    this.request = request;
    this.facts = request.facts();
    this.caller = caller;
    this.listingAll = listingAll;
    ObjectPath any = ObjectPath.container(listingAll.path().account(), ANY);
    this.locatesAll = may(Effect.of(Action.GET_BUCKET_LOCATION, any), ContainerInfo.missing());
    this.needsTags =
        request.identityPolicies().stream().anyMatch(IdentityPolicy::comparesBucketTags);
    for (Action action :
        List.of(Action.LIST_BUCKET, locatesAll ? Action.GET_OBJECT : Action.GET_BUCKET_LOCATION)) {
      PolicyRequest asked = new PolicyRequest(action, any, request.principal(), false, facts);
      policies.forEach(policy -> ranges.addAll(policy.bucketsAllowing(asked)));
    }
  }

  /// @return empty if the right to list all buckets decides: the sender has it, a `Deny` forbids
  ///     it, or no policy of the sender can open a bucket of this account
  public static Optional<OpenBuckets.Choice> of(
      RequestContext request, Caller caller, String account) {
    Optional<Principal> who = request.principal().filter(user -> user.isUserOf(account));
    if (who.isEmpty() || request.identityPolicies().isEmpty()) {
      return Optional.empty();
    }
    Effect all = Effect.of(Action.LIST_ALL_MY_BUCKETS, ObjectPath.account(account));
    List<IdentityPolicy> both = request.identityPolicies();
    List<IdentityPolicy> limits = Limit.policies(who.get().limit());
    List<IdentityPolicy> policies =
        switch (request.verdict(all, ContainerInfo.missing(), request.facts()).rule()) {
          case BEYOND_LIMIT -> limits;
          case NOTHING, GROUP_DISABLED -> both.subList(0, both.size() - limits.size());
          default -> List.of();
        };
    return policies.isEmpty()
        ? Optional.empty()
        : Optional.of(new BucketChoice(request, caller, all, policies));
  }

  @Override
  public List<BucketRange> ranges() {
    return ranges;
  }

  @Override
  public boolean needsTags() {
    return needsTags;
  }

  @Override
  public boolean shows(ObjectPath bucket, ContainerInfo settings) {
    Verdict listing =
        request.verdict(Effect.listing(Action.LIST_BUCKET, bucket, TOP), settings, facts);
    if (listing.isAllowed() || listing.isExplicitDenial()) {
      return listing.isAllowed();
    }
    ObjectPath object =
        ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), ANY);
    return may(Effect.of(Action.GET_BUCKET_LOCATION, bucket), settings)
        && (!locatesAll || may(Effect.of(Action.GET_OBJECT, object), settings));
  }

  private boolean may(Effect effect, ContainerInfo settings) {
    return request.verdict(effect, settings, facts).isAllowed();
  }

  @Override
  public void refuse() {
    caller.must(listingAll, ContainerInfo.missing());
  }
}
