package org.martlet.proxyserver.auth.policy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.keys.KeyRequests;
import org.martlet.proxyserver.auth.policy.PolicyWarnings.Planned;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.Principal;
import tools.jackson.databind.JsonNode;

/// `POST /api/v1/policy-warnings`: the [PolicyWarnings] for an identity policy with its holders, or
/// for a bucket policy. It stores nothing.
public final class WarningRequests implements Filter.Next {
  public static final String PATH = "/api/v1/policy-warnings";
  private static final Set<String> FIELDS =
      Set.of("policy", "users", "groups", "bucket", "planned_users", "planned_buckets");

  private final PolicyWarnings warnings;
  private final ReloadableAuth users;
  private final Federation federation;

  /// Requests come with their sender known.
  public WarningRequests(PolicyWarnings warnings, ReloadableAuth users, Federation federation) {
    this.warnings = warnings;
    this.users = users;
    this.federation = federation;
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    if (!request.rawPath().equals(PATH)) {
      throw new ApiException(404);
    }
    if (!request.method().equals("POST")) {
      throw JsonApi.notAllowed("POST");
    }
    request.audit().changesNothing();
    Principal by = request.manager("policies");
    String account = PolicyRequests.account(request, by, users);
    if (!by.readsAllAccounts() && !users.owns(by, account)) {
      throw PolicyRequests.forbidden(account);
    }
    JsonNode fields =
        JsonApi.body(
            request, FIELDS, "policy, users, groups, bucket, planned_users and planned_buckets");
    try {
      return JsonApi.answer(200, Map.of("warnings", found(by, account, fields)));
    } catch (Failure failure) {
      throw new ApiException(503, "Users and buckets cannot be looked up now: try again.");
    }
  }

  private List<String> found(Principal by, String account, JsonNode fields)
      throws InterruptedException {
    String text =
        JsonApi.text(fields, "policy")
            .orElseThrow(() -> ApiException.badRequest("policy must be the document as a text."));
    Set<String> logins = PolicyRequests.logins(fields, account, federation);
    Set<String> groups = PolicyRequests.names(fields, "groups");
    Planned planned = planned(fields);
    Optional<String> bucket = JsonApi.text(fields, "bucket");
    if (bucket.isPresent()) {
      if (!logins.isEmpty() || !groups.isEmpty()) {
        throw ApiException.badRequest("A bucket policy is not attached to users or groups.");
      }
      return warnings.ofBucketPolicy(by, bucketPolicy(text, account, bucket.get()), planned);
    }
    IdentityPolicy document = KeyRequests.policy(text);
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

  private static Planned planned(JsonNode fields) {
    JsonNode given = fields.path("planned_users");
    if (!given.isMissingNode() && !given.isObject()) {
      throw ApiException.badRequest("planned_users must be an object: the groups by the users.");
    }
    Map<String, List<String>> groups = new HashMap<>();
    given
        .propertyNames()
        .forEach(login -> groups.put(login, List.copyOf(PolicyRequests.names(given, login))));
    return new Planned(groups, PolicyRequests.names(fields, "planned_buckets"));
  }
}
