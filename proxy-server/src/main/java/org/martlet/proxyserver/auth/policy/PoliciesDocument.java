package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.google.common.collect.Maps;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.martlet.common.json.Json;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/// The policies of an account as they are stored: sealed as a whole, together with the account's
/// name.
///
/// - Shape: `docs/internals/disk-format.md`, "Identity policies".
final class PoliciesDocument {
  private static final int VERSION = 1;
  private static final Logger LOG = LoggerFactory.getLogger(PoliciesDocument.class);

  private final SealingKeys keys;

  PoliciesDocument(SealingKeys keys) {
    this.keys = keys;
  }

  /// @param policies empty if the entry is damaged, of a later version, or sealed with an unknown
  ///     key
  record Opened(Optional<AccountPolicies> policies) {}

  private record Stored(int version, String policies) {}

  /// What is sealed has one for each name.
  ///
  /// @param document empty for a built-in policy
  @JsonInclude(Include.NON_ABSENT)
  private record Entry(Optional<String> document, List<String> users, List<String> groups) {
    static Entry of(String name, NamedPolicy policy) {
      boolean isBuiltIn = NamedPolicy.BUILT_IN.containsKey(name);
      return new Entry(
          isBuiltIn ? Optional.empty() : Optional.of(policy.document().text()),
          List.copyOf(policy.users()),
          List.copyOf(policy.groups()));
    }

    NamedPolicy named(String name) {
      IdentityPolicy builtIn = NamedPolicy.BUILT_IN.get(name);
      return new NamedPolicy(
          builtIn != null ? builtIn : IdentityPolicy.stored(document.orElse("")),
          Set.copyOf(users),
          Set.copyOf(groups));
    }
  }

  byte[] write(String account, AccountPolicies policies, RandomGenerator random) {
    byte[] content = Json.bytes(Maps.transformEntries(policies.all(), Entry::of));
    byte[] sealed = keys.seal(content, context(account), random);
    return Json.bytes(new Stored(VERSION, Base64.getEncoder().encodeToString(sealed)));
  }

  Opened read(String account, byte[] stored) {
    Optional<AccountPolicies> policies =
        content(account, stored)
            .map(
                all ->
                    new AccountPolicies(
                        Maps.transformEntries(all, (name, entry) -> entry.named(name))));
    if (policies.isEmpty()) {
      LOG.error(
          "the users of account {} are refused: its identity policies are damaged, of a later release, or sealed with a key that is not in cluster.toml",
          account);
    }
    return new Opened(policies);
  }

  private Optional<Map<String, Entry>> content(String account, byte[] document) {
    try {
      Stored stored = Json.read(document, Stored.class);
      return stored.version == VERSION
          ? keys.open(Base64.getDecoder().decode(stored.policies), context(account))
              .map(open -> Json.MAPPER.readValue(open, new TypeReference<Map<String, Entry>>() {}))
          : Optional.empty();
    } catch (JacksonException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static String context(String account) {
    return "identity policies\n" + account;
  }
}
