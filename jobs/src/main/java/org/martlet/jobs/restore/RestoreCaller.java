package org.martlet.jobs.restore;

import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.martlet.common.event.EventKind;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Origin;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.PolicyRequest;

/// The job, with the rights that its user has shown at the start.
record RestoreCaller(ObjectPath bucket, RestoreOrder order, String transactionId, Instant at)
    implements Caller {

  @Override
  public void must(Effect effect, ContainerInfo container) {
    // That right would let a link lead to all that no policy denies, which the job cannot know.
    if (effect.action() == Action.WRITE_LINKS || !reaches(effect)) {
      throw new Failure(
          Failure.Kind.DENIED,
          order.reach() == RestoreOrder.Reach.PREFIX
              ? "It refers to objects outside of this restore. An owner of the account can restore it."
              : "It refers to another account. An operator can restore it.");
    }
  }

  private boolean reaches(Effect effect) {
    ObjectPath path = effect.path();
    boolean isInAccount = path.account().equals(bucket.account());
    return switch (order.reach()) {
      case CLUSTER -> true;
      case ACCOUNT -> isInAccount;
      case PREFIX ->
          isInAccount
              && Objects.equals(path.container(), bucket.container())
              && Stream.of(
                      path.object(), effect.of(PolicyRequest.EACH_FROM), effect.of("s3:prefix"))
                  .anyMatch(name -> name != null && name.startsWith(order.prefix()));
    };
  }

  @Override
  public Origin origin() {
    return new Origin(EventKind.CREATED_BY_COPY, order.user(), "");
  }

  @Override
  public void concerns(int policyIndex) {}
}
