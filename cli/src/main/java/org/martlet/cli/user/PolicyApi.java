package org.martlet.cli.user;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.api.PolicyRequests;
import org.martlet.proxyserver.auth.api.PolicyRequests.Holders;
import org.martlet.proxyserver.auth.api.PolicyRequests.Policy;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.auth.policy.WarningRequests;
import org.martlet.proxyserver.auth.policy.WarningRequests.Question;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.OwnUsers;
import tools.jackson.databind.JsonNode;

/// A proxy's API for the identity policies of one account.
///
/// @param account empty for that of the user who has logged in
public record PolicyApi(UserApi api, Optional<String> account) {
  public List<Policy> list() throws Refused {
    return api.read(listAsSent(), PolicyRequests.Listing.class).policies();
  }

  JsonNode listAsSent() throws Refused {
    return api.callAsSent(
        PolicyRequests.LIST, new PolicyRequests.Query(account, "", Optional.empty()), None.NONE);
  }

  /// A policy with its attachments.
  public Policy get(String name) throws Refused {
    return api.call(PolicyRequests.GET, named(name));
  }

  public Policy set(String name, IdentityPolicy policy) throws Refused {
    return api.call(PolicyRequests.PUT, named(name), policy.text());
  }

  void remove(String name) throws Refused {
    api.call(PolicyRequests.DELETE, named(name));
  }

  void reset() throws Refused {
    api.call(PolicyRequests.RESET, new PolicyRequests.Scope(account));
  }

  public Policy attach(String name, Collection<String> users, Collection<String> groups)
      throws Refused {
    return api.call(PolicyRequests.ATTACH, named(name), holders(users, groups));
  }

  public Policy detach(String name, Collection<String> users, Collection<String> groups)
      throws Refused {
    return api.call(PolicyRequests.DETACH, named(name), holders(users, groups));
  }

  /// What does not exist yet, and counts for warnings as if it did.
  ///
  /// @param users their groups by their logins
  /// @param buckets of the policy's account
  public record Planned(Map<String, List<String>> users, Collection<String> buckets) {}

  /// The warnings that setting and attaching a policy would bring. Nothing is stored.
  public List<String> warnings(
      IdentityPolicy policy, Collection<String> users, Collection<String> groups, Planned planned)
      throws Refused {
    return warnings(holders(users, groups), Optional.empty(), policy.text(), planned)
        .orElse(policy.warnings());
  }

  /// The warnings for a bucket policy. Nothing is stored, and the bucket need not exist.
  public List<String> warnings(String bucket, BucketPolicy policy, Planned planned) throws Refused {
    return warnings(holders(List.of(), List.of()), Optional.of(bucket), policy.text(), planned)
        .orElse(policy.warnings());
  }

  /// @return empty if the proxy refuses the request, for example because it is too large
  private Optional<List<String>> warnings(
      Holders holders, Optional<String> bucket, String policy, Planned planned) throws Refused {
    // A request is small: it has the names that are asked about, and one user for each kind.
    String asked = Json.text(List.of(holders, bucket.orElse(""), policy));
    Set<List<Object>> kinds = new HashSet<>();
    Map<String, List<String>> users = new LinkedHashMap<>();
    planned
        .users()
        .forEach(
            (login, groups) -> {
              String tenant = OwnUsers.tenantOf(login);
              boolean matters = account.filter(tenant::equals).isPresent() || bucket.isPresent();
              if (matters
                  && (kinds.add(List.of(tenant, groups))
                      || asked.contains(login.substring(login.indexOf(':') + 1)))) {
                users.put(login, groups);
              }
            });
    List<String> buckets = planned.buckets().stream().filter(asked::contains).toList();
    Question question =
        new Question(
            holders.users(), holders.groups(), bucket, Optional.of(policy), users, buckets);
    try {
      return Optional.of(
          api.call(WarningRequests.FIND, new WarningRequests.Scope(account), question).warnings());
    } catch (Refused e) {
      if (e.status() >= 500 && e.status() != 501) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static Holders holders(Collection<String> users, Collection<String> groups) {
    return new Holders(List.copyOf(users), List.copyOf(groups));
  }

  static String checkedName(String name) {
    try {
      return NamedPolicy.checkedName(name);
    } catch (ApiException e) {
      throw new UserMistake("\"" + Sheet.shown(name) + "\": " + e.text(), e);
    }
  }

  private PolicyRequests.Name named(String name) {
    return new PolicyRequests.Name(checkedName(name), account);
  }
}
