package org.martlet.storageservice.rights;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectEffects;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.seal.Encryption;

/// The cluster as it writes a report for the owner who set up the inventory.
///
/// Both buckets belong to that owner's account, so only their policies can deny something.
/// Statements about the address, the TLS or the signature of a client do not apply.
///
/// @param user the owner's name
/// @param encryption of the reports, which policies judge like the headers of a client
public record ReportCaller(String user, Encryption encryption, String account, InstantSource clock)
    implements Caller, PolicyRequest.Facts {
  @Override
  public String transactionId() {
    return "inventory";
  }

  @Override
  public Instant at() {
    return clock.instant();
  }

  @Override
  public void must(Effect effect, ContainerInfo container) {
    Principal owner = OwnUsers.owner(user, account);
    Effect judged = ObjectEffects.keeping(List.of(effect), encryption).getFirst();
    Verdict verdict =
        new AccessDecider(account::equals, name -> null)
            .decide(Optional.of(owner), judged, container, this);
    if (!verdict.isAllowed()) {
      throw new Failure(
          Failure.Kind.DENIED,
          "the policy of %s, statement %s, denies %s to %s"
              .formatted(
                  effect.path().container(), verdict.statement(), effect.action().text(), user));
    }
  }

  @Override
  public @Nullable String of(String key) {
    return key.equals("aws:currenttime") || key.equals("aws:epochtime")
        ? Long.toString(at().getEpochSecond())
        : null;
  }

  @Override
  public boolean hasClient() {
    return false;
  }

  @Override
  public void concerns(int policyIndex) {}
}
