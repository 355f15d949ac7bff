package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.rights.Verdict;

/// Finds the rule that allows or denies an effect, by asking the one who decides.
///
/// - Errors: a [Failure], `MISSING` if there is no such bucket.
/// - Threads: any; blocks.
public final class Explainer {
  private final InfoCache cache;
  private final ObjectAcls objects;
  private final Authorizer authorizer;

  public Explainer(InfoCache cache, ObjectAcls objects, Authorizer authorizer) {
    this.cache = cache;
    this.objects = objects;
    this.authorizer = authorizer;
  }

  /// Whether the access is allowed, and which rule decides.
  public record Explanation(@JsonProperty("allowed") boolean isAllowed, String rule) {}

  /// @param caller reads the object, whatever the policy says
  /// @param subject whose access is explained; empty for somebody without a key
  /// @param draft changes the bucket's settings, for this question only
  public Explanation explain(
      Caller caller,
      Optional<Principal> subject,
      Effect effect,
      PolicyRequest.Facts facts,
      UnaryOperator<ContainerInfo> draft)
      throws InterruptedException {
    ContainerInfo bucket =
        effect.path().container() == null
            ? ContainerInfo.missing()
            : cache.containerOf(effect.path());
    if (!bucket.exists()
        && effect.path().container() != null
        && effect.action() != Action.CREATE_BUCKET) {
      throw new Failure(Failure.Plain.MISSING);
    }
    Headers attributes = attributes(caller, effect.path());
    ContainerInfo container = draft.apply(bucket).forObject(ObjectTags.in(attributes));
    Optional<String> own =
        ObjectAcls.in(attributes).filter(acl -> effect.action().need() == Action.Need.READ_ACL);
    Verdict verdict =
        authorizer.decide(subject, effect, own.map(container::forObject).orElse(container), facts);
    boolean isOfObject =
        switch (verdict.rule()) {
          case ACL -> own.isPresent();
          case NOTHING -> own.filter(PublicAcl.NOBODY::equals).isPresent();
          default -> false;
        };
    return new Explanation(verdict.isAllowed(), isOfObject ? "ACL of the object" : verdict.text());
  }

  /// Who may do what with a bucket.
  AccessSummary summary(ObjectPath path, UnaryOperator<ContainerInfo> draft, ReloadableAuth users) {
    ContainerInfo bucket = cache.containerOf(path);
    if (!bucket.exists()) {
      throw new Failure(Failure.Plain.MISSING);
    }
    String accountAcl = cache.accountInfo(path.account()).header(ListingAttributes.ACCOUNT_ACL);
    return new AccessSummary(path, draft.apply(bucket), accountAcl, users);
  }

  /// The attributes of an object; none if it does not exist.
  private Headers attributes(Caller caller, ObjectPath path) throws InterruptedException {
    if (path.object() == null) {
      return new Headers();
    }
    try {
      return objects.read(caller, path, Optional.empty());
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING || failure.kind() == Failure.Kind.INVALID) {
        return new Headers();
      }
      throw failure;
    }
  }
}
