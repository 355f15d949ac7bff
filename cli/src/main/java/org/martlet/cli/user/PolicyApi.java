package org.martlet.cli.user;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.PercentCoding;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.auth.policy.PolicyRequests;
import org.martlet.proxyserver.auth.policy.WarningRequests;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.OwnUsers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A proxy's API for the identity policies of one account.
///
/// @param account empty for that of the user who has logged in
public record PolicyApi(UserApi api, Optional<String> account) {
  public List<JsonNode> list() throws Refused {
    return ask("GET", "", "").path("policies").valueStream().toList();
  }

  /// A policy with its attachments.
  public JsonNode get(String name) throws Refused {
    return ask("GET", path(name), "");
  }

  public JsonNode set(String name, IdentityPolicy policy) throws Refused {
    return ask("PUT", path(name), policy.text());
  }

  void remove(String name) throws Refused {
    ask("DELETE", path(name), "");
  }

  void reset() throws Refused {
    ask("DELETE", "", "");
  }

  public JsonNode attach(String name, Collection<String> users, Collection<String> groups)
      throws Refused {
    return ask("POST", path(name) + "/attach", holders(users, groups).toString());
  }

  public JsonNode detach(String name, Collection<String> users, Collection<String> groups)
      throws Refused {
    return ask("POST", path(name) + "/detach", holders(users, groups).toString());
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
    return warnings(holders(users, groups).put("policy", policy.text()), planned)
        .orElse(policy.warnings());
  }

  /// The warnings for a bucket policy. Nothing is stored, and the bucket need not exist.
  public List<String> warnings(String bucket, BucketPolicy policy, Planned planned) throws Refused {
    return warnings(UserApi.object().put("bucket", bucket).put("policy", policy.text()), planned)
        .orElse(policy.warnings());
  }

  /// @return empty if the proxy does not take the request, as one of an earlier release
  private Optional<List<String>> warnings(ObjectNode body, Planned planned) throws Refused {
    // A request is small: it has the names that are asked about, and one user for each kind.
    String asked = body.toString();
    Set<List<Object>> kinds = new HashSet<>();
    ObjectNode users = body.putObject("planned_users");
    planned
        .users()
        .forEach(
            (login, groups) -> {
              String tenant = OwnUsers.tenantOf(login);
              boolean matters = account.filter(tenant::equals).isPresent() || body.has("bucket");
              if (matters
                  && (kinds.add(List.of(tenant, groups))
                      || asked.contains(login.substring(login.indexOf(':') + 1)))) {
                groups.forEach(users.putArray(login)::add);
              }
            });
    planned.buckets().stream()
        .filter(asked::contains)
        .forEach(body.putArray("planned_buckets")::add);
    try {
      String answer = api.ask("POST", WarningRequests.PATH + query(), body.toString());
      return Optional.of(texts(api.json(answer), "warnings"));
    } catch (Refused e) {
      if (e.status() >= 500 && e.status() != 501) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /// A list of texts in a response.
  public static List<String> texts(JsonNode answer, String field) {
    return answer.path(field).valueStream().map(text -> text.asString("")).toList();
  }

  private static ObjectNode holders(Collection<String> users, Collection<String> groups) {
    ObjectNode body = UserApi.object();
    users.forEach(body.putArray("users")::add);
    groups.forEach(body.putArray("groups")::add);
    return body;
  }

  static String checkedName(String name) {
    try {
      return NamedPolicy.checkedName(name);
    } catch (ApiException e) {
      throw new UserMistake("\"" + Sheet.shown(name) + "\": " + e.text(), e);
    }
  }

  private static String path(String name) {
    return "/" + PercentCoding.encode(checkedName(name));
  }

  private JsonNode ask(String method, String path, String body) throws Refused {
    return api.json(api.ask(method, PolicyRequests.PATH + path + query(), body));
  }

  private String query() {
    return account.map(name -> "?account=" + PercentCoding.encode(name)).orElse("");
  }
}
