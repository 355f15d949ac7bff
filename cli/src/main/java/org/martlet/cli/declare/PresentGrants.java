package org.martlet.cli.declare;

import java.net.http.HttpHeaders;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.s3.BucketName;
import org.martlet.storageservice.rights.AccountAcl;
import org.martlet.storageservice.rights.ContainerAcl;
import tools.jackson.databind.JsonNode;

/// The names to which the ACLs and bucket policies of an account give rights before an import. They
/// need not be anybody's yet: whoever gets such a name has these rights.
///
/// - Bound: two requests for each of the first [#MAX_BUCKETS].
/// - Threads: one.
final class PresentGrants {
  private static final int MAX_BUCKETS = 1000;
  private static final String EVERY_USER = ".authenticated";

  /// By name, the first place that has it.
  private final Map<String, String> places = new HashMap<>();

  PresentGrants(Import run) throws Refused {
    Account account = run.plan().account(run.account());
    Target whole = Target.find("account " + run.account(), account, "");
    if (whole.head().isEmpty()) {
      return;
    }
    String acl = whole.head().get().firstValue("X-Account-Access-Control").orElse(null);
    note(AccountAcl.parse(acl).names().stream(), "the ACL of the account");
    String query = "?format=json&limit=" + (MAX_BUCKETS + 1);
    JsonNode buckets = run.api().json(UserApi.body(account.swift("GET", query, new Headers())));
    for (JsonNode bucket : buckets.valueStream().limit(MAX_BUCKETS).toList()) {
      String name = bucket.path("name").asString("");
      try {
        read(run.api(), account, name);
      } catch (Refused e) {
        if (e.status() != 403) {
          throw e;
        }
        run.warn("bucket " + name, "a Deny hides whom it grants rights: check that yourself");
      }
    }
    if (buckets.size() > MAX_BUCKETS) {
      run.warn(
          whole.subject(),
          "the ACLs and policies of buckets after the first %d may give imported users rights"
              .formatted(MAX_BUCKETS));
    }
  }

  private void read(UserApi api, Account account, String name) throws Refused {
    Target bucket = Target.find("bucket " + name, account, "/" + PercentCoding.encode(name));
    if (bucket.head().isEmpty()) {
      return;
    }
    HttpHeaders head = bucket.head().get();
    for (String header : List.of("X-Container-Read", "X-Container-Write")) {
      ContainerAcl acl = ContainerAcl.parse(head.firstValue(header).orElse(null));
      note(acl.names(), "an ACL of " + bucket.subject());
    }
    String policy = BucketName.isValid(name) ? bucket.document("policy") : "";
    if (!policy.isEmpty()) {
      note(
          listed(api.json(policy).path("Statement"))
              .filter(statement -> statement.path("Effect").asString("").equals("Allow"))
              .flatMap(statement -> statement.path("Principal").valueStream())
              .flatMap(PresentGrants::listed)
              .map(principal -> plain(principal.asString(""))),
          "the policy of " + bucket.subject());
    }
  }

  private static Stream<JsonNode> listed(JsonNode value) {
    return value.isArray() ? value.valueStream() : Stream.of(value);
  }

  /// The login or the account that an ARN means.
  private static String plain(String principal) {
    return principal
        .replaceFirst("^arn:aws:iam::([^:]*):root$", "$1")
        .replaceFirst("^arn:aws:iam::([^:]*):user/", "$1:");
  }

  private void note(Stream<String> names, String place) {
    names.forEach(name -> places.putIfAbsent(name, place));
  }

  /// Why a user could do more here than at MinIO.
  ///
  /// @param holders the user's login, account and groups here
  List<String> gains(Collection<String> holders) {
    return Stream.concat(holders.stream(), Stream.of(EVERY_USER))
        .filter(places::containsKey)
        .map(name -> name + " has rights by " + places.get(name))
        .toList();
  }
}
