package org.martlet.storageservice.rights;

import java.util.Optional;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;

/// Decides about rights. [AccessDecider] is the one that does.
@FunctionalInterface
public interface Authorizer {
  /// @param who empty for an anonymous request
  /// @param container the facts about the container that the effect concerns, which may be missing
  /// @param facts the circumstances that ACLs and a policy's conditions compare
  Verdict decide(
      Optional<Principal> who, Effect effect, ContainerInfo container, PolicyRequest.Facts facts);

  /// The identity policies of a principal; may block.
  default Attached attached(Principal who) {
    return Attached.NONE;
  }
}
