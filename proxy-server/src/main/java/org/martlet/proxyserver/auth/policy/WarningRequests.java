package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.policy.PolicyWarnings.Planned;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.Principal;

/// Finds the [PolicyWarnings] for an identity policy with its holders, or
/// for a bucket policy. It stores nothing.
public final class WarningRequests {
  public static final Operation<Scope, Question, Warnings> FIND =
      Operation.read(
              "findPolicyWarnings",
              "POST /policy-warnings",
              Right.OWNER_OR_READER,
              "Tells what is doubtful in a policy or its attachments, and stores nothing.")
          .with(Scope.class)
          .takes(Question.class)
          .returns(Warnings.class)
          .lenient();

  /// @param account empty for the sender's
  public record Scope(Optional<String> account) {}

  private final PolicyWarnings warnings;
  private final ReloadableAuth users;
  private final Federation federation;

  /// @param bucket empty for an identity policy
  /// @param plannedUsers their groups by their logins
  @JsonInclude(Include.NON_ABSENT)
  public record Question(
      @OrEmpty List<String> users,
      @OrEmpty List<String> groups,
      Optional<String> bucket,
      Optional<String> policy,
      @OrEmpty Map<String, List<String>> plannedUsers,
      @OrEmpty List<String> plannedBuckets) {}

  public record Warnings(List<String> warnings) {}

  public WarningRequests(PolicyWarnings warnings, ReloadableAuth users, Federation federation) {
    this.warnings = warnings;
    this.users = users;
    this.federation = federation;
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(FIND.to(this::find));
  }

  private Warnings find(AdminCall<Scope, Question> call) throws IOException, InterruptedException {
    Principal by = call.by();
    String account = PolicyNames.account(call.request(), by, users);
    if (!by.readsAllAccounts() && !users.owns(by, account)) {
      throw PolicyNames.forbidden(account);
    }
    try {
      return new Warnings(found(by, account, call.body()));
    } catch (Failure failure) {
      throw new ApiException(503, "Users and buckets cannot be looked up now: try again.")
          .because(failure);
    }
  }

  private List<String> found(Principal by, String account, Question asked)
      throws InterruptedException {
    String text =
        asked.policy.orElseThrow(
            () -> ApiException.badRequest("policy must be the document as a text."));
    Set<String> logins =
        PolicyNames.logins(PolicyNames.names("users", asked.users), account, federation);
    Set<String> groups = PolicyNames.names("groups", asked.groups);
    Planned planned = planned(asked);
    if (asked.bucket.isPresent()) {
      if (!logins.isEmpty() || !groups.isEmpty()) {
        throw ApiException.badRequest("A bucket policy is not attached to users or groups.");
      }
      return warnings.ofBucketPolicy(
          by, account, bucketPolicy(text, account, asked.bucket.get()), planned);
    }
    IdentityPolicy document = NamedPolicy.parse(text);
    List<String> all = new ArrayList<>(warnings.ofDocument(account, document, planned));
    all.addAll(warnings.ofHolders(account, document, logins, groups, planned));
    return all;
  }

  private BucketPolicy bucketPolicy(String text, String account, String bucket) {
    try {
      return PolicyReader.read(text, ObjectPath.container(users.storageAccount(account), bucket));
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  private static Planned planned(Question asked) {
    Map<String, List<String>> groups = new HashMap<>();
    asked.plannedUsers.forEach(
        (login, given) -> groups.put(login, List.copyOf(PolicyNames.names(login, given))));
    return new Planned(groups, PolicyNames.names("planned_buckets", asked.plannedBuckets));
  }
}
