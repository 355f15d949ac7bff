package org.martlet.proxyserver.minio;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The policies of an account under MinIO's names, together with MinIO's built-in ones.
///
/// Those are stored when they are first attached. Where Martlet has a built-in policy of the same
/// name, MinIO's is stored as `minio-NAME`, as by the imports. Both are shown as `NAME`.
///
/// @param stored by their names here
record CannedPolicies(Map<String, NamedPolicy> stored) {
  /// For a user, it stands for the ownership of the account.
  static final String CONSOLE_ADMIN = "consoleAdmin";

  private static final String PREFIX = "minio-";

  /// It means the same in both.
  private static final String READ_WRITE = "readwrite";

  private static final ImmutableMap<String, List<String>> BUILT_IN =
      ImmutableMap.of(
          "readonly",
          List.of("s3:GetBucketLocation s3:GetObject"),
          "writeonly",
          List.of("s3:PutObject"),
          READ_WRITE,
          List.of("s3:*"),
          "diagnostics",
          List.of("admin:ServerInfo admin:ServerTrace"),
          CONSOLE_ADMIN,
          List.of("admin:*", "kms:*", "s3:*"));

  static boolean isBuiltIn(String name) {
    return BUILT_IN.containsKey(name);
  }

  static String storedName(String name) {
    return NamedPolicy.BUILT_IN.containsKey(name) ? PREFIX + name : name;
  }

  static SortedSet<String> shownNames(Collection<String> storedNames) {
    SortedSet<String> names = new TreeSet<>(storedNames);
    for (String name : NamedPolicy.BUILT_IN.keySet()) {
      if (names.remove(PREFIX + name)) {
        names.add(name);
      }
    }
    return names;
  }

  static SortedSet<String> namesOf(UserAdministration.User user) {
    SortedSet<String> names = shownNames(user.policies());
    if (user.isOwner()) {
      names.add(CONSOLE_ADMIN);
    }
    return names;
  }

  SortedSet<String> names() {
    return shownNames(Sets.union(stored.keySet(), BUILT_IN.keySet()));
  }

  /// The name here of what is attached for one of MinIO's names; it may not be stored yet.
  String toAttach(String name) {
    return name.equals(READ_WRITE) && find(name).isEmpty() ? name : storedName(name);
  }

  /// The names here of all stored policies that are shown under a name.
  Stream<String> shownAs(String name) {
    return Stream.of(name, storedName(name)).distinct().filter(stored::containsKey);
  }

  Optional<NamedPolicy> find(String name) {
    return Optional.ofNullable(stored.get(storedName(name)));
  }

  void mustHave(String name) {
    if (find(name).isEmpty() && !isBuiltIn(name)) {
      throw new ApiException(
          ApiCode.NO_SUCH_POLICY,
          "The account has no policy " + NamedPolicy.checkedName(name) + ".");
    }
  }

  JsonNode document(String name) {
    mustHave(name);
    return find(name)
        .map(policy -> PolicyDocuments.shown(policy.document()))
        .orElseGet(
            () ->
                PolicyDocuments.merged(
                    Objects.requireNonNull(BUILT_IN.get(name)).stream()
                        .map(CannedPolicies::allowing)));
  }

  private static JsonNode allowing(String actions) {
    ObjectNode document = Json.MAPPER.createObjectNode();
    ObjectNode statement = document.putObject("Statement").put("Effect", "Allow");
    Stream.of(actions.split(" ")).forEach(statement.putArray("Action")::add);
    if (actions.startsWith("s3:")) {
      statement.putArray("Resource").add("arn:aws:s3:::*");
    }
    return document;
  }
}
