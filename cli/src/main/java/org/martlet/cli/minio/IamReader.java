package org.martlet.cli.minio;

import static org.martlet.cli.minio.IamExport.FOLDER;

import com.google.common.base.Splitter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.martlet.cli.minio.IamExport.Group;
import org.martlet.cli.minio.IamExport.ServiceAccount;
import org.martlet.cli.minio.IamExport.Status;
import org.martlet.cli.minio.IamExport.User;
import org.martlet.cli.user.KeyLimits;
import org.martlet.common.config.Secret;
import tools.jackson.databind.JsonNode;

/// Reads one archive of users, groups, service accounts and policies.
///
/// - Source: what MinIO RELEASE.2025-01-20 exports.
final class IamReader {
  private static final String POLICIES = "policies.json";
  private static final String USERS = "users.json";
  private static final String GROUPS = "groups.json";
  private static final String KEYS = "svcaccts.json";
  private static final String OF_USERS = "user_mappings.json";
  private static final String OF_GROUPS = "group_mappings.json";
  static final List<String> FILES = List.of(POLICIES, USERS, GROUPS, KEYS, OF_USERS, OF_GROUPS);

  private static final List<String> OF_EXTERNALS =
      List.of("stsuser_mappings.json", "stsgroup_mappings.json");
  private static final Set<String> BUILT_IN =
      Set.of("consoleAdmin", "diagnostics", "readonly", "readwrite", "tablesAdmin", "writeonly");
  private static final Set<String> EXTERNAL_CLAIMS = Set.of("ldapUser", "sub", "iss", "roleArn");
  private static final Set<String> REMARKS = Set.of("status", "version", "createdAt", "updatedAt");
  private static final Set<String> OF_KEYS =
      Set.of(
          "parent",
          "accessKey",
          "secretKey",
          "groups",
          "claims",
          "sessionPolicy",
          "name",
          "description",
          "comment",
          "expiration");

  private final Archive archive;
  private final List<String> notes = new ArrayList<>();
  private final Set<String> attached = new HashSet<>();

  IamReader(Archive archive) {
    this.archive = archive;
  }

  IamExport read() {
    for (String file : FILES) {
      if (!archive.files(FOLDER).containsKey(file)) {
        throw archive.mistake(FOLDER, file, "it is missing, so nobody's rights are known");
      }
    }
    Map<String, List<String>> ofUsers = each(OF_USERS, this::policies);
    Map<String, List<String>> ofGroups = each(OF_GROUPS, this::policies);
    Map<String, User> users = each(USERS, (name, node) -> user(name, node, ofUsers));
    Map<String, Group> groups = each(GROUPS, (name, node) -> group(name, node, ofGroups));
    Map<String, ServiceAccount> keys = each(KEYS, this::serviceAccount);
    ofUsers.keySet().removeAll(users.keySet());
    ofGroups.keySet().removeAll(groups.keySet());
    ofUsers.forEach(this::external);
    ofGroups.forEach(this::external);
    for (String file : archive.files(FOLDER).keySet()) {
      if (OF_EXTERNALS.contains(file)) {
        each(file, this::policies).forEach(this::external);
      } else if (!FILES.contains(file)) {
        throw archive.mistake(FOLDER, file, "this file is not known, and might limit rights");
      }
    }
    Map<String, JsonNode> policies =
        each(POLICIES, (name, node) -> node.optional("Policy").orElse(node));
    policies.keySet().removeIf(name -> BUILT_IN.contains(name) && !attached.contains(name));
    return new IamExport(
        policies,
        List.copyOf(groups.values()),
        List.copyOf(users.values()),
        List.copyOf(keys.values()),
        List.copyOf(notes));
  }

  private <T> Map<String, T> each(String file, BiFunction<String, JsonNode, T> reader) {
    Map<String, T> all = new TreeMap<>();
    for (Map.Entry<String, JsonNode> one : archive.json(FOLDER, file).properties()) {
      try {
        if (one.getKey().isBlank() || !one.getValue().isObject()) {
          throw new IllegalArgumentException("expected a name with an object");
        }
        all.put(one.getKey(), reader.apply(one.getKey(), one.getValue()));
      } catch (IllegalArgumentException e) {
        throw archive.mistake(FOLDER, file, one.getKey() + ": " + e.getMessage());
      }
    }
    return all;
  }

  private List<String> policies(String holder, JsonNode mapping) {
    List<String> names =
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToStream(text(mapping, "policy"))
            .distinct()
            .toList();
    attached.addAll(names);
    return names;
  }

  private void external(String holder, List<String> policies) {
    if (!policies.isEmpty()) {
      notes.add(
          "%s is left out: it is no user or group of MinIO itself. A rule of an identity provider can give it %s"
              .formatted(holder, String.join(", ", policies)));
    }
  }

  private static User user(String name, JsonNode node, Map<String, List<String>> policies) {
    return new User(
        name,
        new Secret(text(node, "secretKey")),
        status(node, Set.of("secretKey")),
        policies.getOrDefault(name, List.of()));
  }

  private static Group group(String name, JsonNode node, Map<String, List<String>> policies) {
    return new Group(
        name,
        status(node, Set.of("members")),
        Set.copyOf(texts(node, "members")),
        policies.getOrDefault(name, List.of()));
  }

  private ServiceAccount serviceAccount(String id, JsonNode node) {
    JsonNode claims = node.path("claims");
    if (!text(node, "accessKey").equals(id)) {
      throw new IllegalArgumentException("its accessKey is another one");
    }
    Optional<Instant> expires =
        Stream.of(
                KeyLimits.expiry("expiration", node.path("expiration")),
                KeyLimits.expiry("exp", claims.path("exp")))
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder());
    JsonNode policy = node.path("sessionPolicy");
    boolean hasLostPolicy =
        !policy.isObject() && claims.path("sa-policy").asString("").equals("embedded-policy");
    return new ServiceAccount(
        id,
        new Secret(text(node, "secretKey")),
        text(node, "parent"),
        EXTERNAL_CLAIMS.stream().anyMatch(claims::has),
        texts(node, "groups"),
        status(node, OF_KEYS),
        expires,
        Optional.of(policy).filter(given -> hasLostPolicy || !KeyLimits.isInherited(given)),
        String.join(
            ": ",
            Stream.of("name", "description", "comment")
                .map(field -> node.path(field).asString("").strip())
                .filter(text -> !text.isEmpty())
                .toList()));
  }

  private static Status status(JsonNode node, Set<String> known) {
    String word = node.path("status").asString("");
    List<String> doubts = new ArrayList<>();
    if (!Set.of("enabled", "on", "disabled", "off").contains(word)) {
      doubts.add("its status is not understood");
    }
    node.forEachEntry(
        (name, value) -> {
          if (!known.contains(name) && !REMARKS.contains(name) && !value.isNull()) {
            doubts.add("its field " + name + " is not understood");
          }
        });
    return new Status(!Set.of("disabled", "off").contains(word), List.copyOf(doubts));
  }

  private static String text(JsonNode node, String field) {
    return node.path(field)
        .stringValueOpt()
        .orElseThrow(() -> new IllegalArgumentException(field + " is missing, or no text"));
  }

  private static List<String> texts(JsonNode node, String field) {
    JsonNode list = node.path(field);
    if (!(list.isArray() || list.isNull() || list.isMissingNode())
        || !list.valueStream().allMatch(JsonNode::isString)) {
      throw new IllegalArgumentException(field + " is no list of names");
    }
    return list.valueStream().map(JsonNode::stringValue).toList();
  }
}
