package org.martlet.proxyserver.auth.policy;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The policies of an account as they are stored: sealed as a whole, together with the account's
/// name.
///
/// - Shape: `docs/internals/disk-format.md`, "Identity policies".
final class PoliciesDocument {
  private static final int VERSION = 1;
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final Logger LOG = LoggerFactory.getLogger(PoliciesDocument.class);

  private final SealingKeys keys;

  PoliciesDocument(SealingKeys keys) {
    this.keys = keys;
  }

  /// @param policies empty if the entry is damaged, of a later version, or sealed with an unknown
  ///     key
  record Opened(Optional<AccountPolicies> policies) {}

  byte[] write(String account, AccountPolicies policies, RandomGenerator random) {
    ObjectNode content = JSON.createObjectNode();
    policies
        .all()
        .forEach(
            (name, policy) -> {
              ObjectNode entry = content.putObject(name);
              if (!NamedPolicy.BUILT_IN.containsKey(name)) {
                entry.put("document", policy.document().text());
              }
              policy.users().forEach(entry.putArray("users")::add);
              policy.groups().forEach(entry.putArray("groups")::add);
            });
    byte[] sealed = keys.seal(JSON.writeValueAsBytes(content), context(account), random);
    return JSON.writeValueAsBytes(
        JSON.createObjectNode()
            .put("version", VERSION)
            .put("policies", Base64.getEncoder().encodeToString(sealed)));
  }

  Opened read(String account, byte[] stored) {
    Optional<AccountPolicies> policies = content(account, stored).map(PoliciesDocument::policies);
    if (policies.isEmpty()) {
      LOG.error(
          "the users of account {} are refused: its identity policies are damaged, of a later release, or sealed with a key that is not in cluster.toml",
          account);
    }
    return new Opened(policies);
  }

  private Optional<JsonNode> content(String account, byte[] stored) {
    try {
      JsonNode fields = JSON.readTree(stored);
      return fields.path("version").asInt(0) == VERSION
          ? keys.open(
                  Base64.getDecoder().decode(fields.path("policies").asString("")),
                  context(account))
              .map(JSON::readTree)
          : Optional.empty();
    } catch (JacksonException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static AccountPolicies policies(JsonNode content) {
    Map<String, NamedPolicy> all = new HashMap<>();
    content.forEachEntry(
        (name, entry) -> {
          IdentityPolicy builtIn = NamedPolicy.BUILT_IN.get(name);
          all.put(
              name,
              new NamedPolicy(
                  builtIn != null
                      ? builtIn
                      : IdentityPolicy.stored(entry.path("document").asString("")),
                  texts(entry.path("users")),
                  texts(entry.path("groups"))));
        });
    return new AccountPolicies(all);
  }

  private static Set<String> texts(JsonNode list) {
    return list.valueStream().map(text -> text.asString("")).collect(Collectors.toSet());
  }

  private static String context(String account) {
    return "identity policies\n" + account;
  }
}
