package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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

  /// Earlier releases refuse it: they would miss a `Deny`, and drop what they do not know.
  private static final int WITH_PROFILES = 2;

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
  private record Entry(
      Optional<String> document,
      List<String> users,
      List<String> groups,
      Optional<NamedPolicy.Revision> revision,
      Optional<String> sent,
      Optional<Labels> labels) {
    static Entry of(String name, NamedPolicy policy) {
      boolean isBuiltIn = NamedPolicy.BUILT_IN.containsKey(name);
      return new Entry(
          isBuiltIn ? Optional.empty() : Optional.of(policy.document().text()),
          List.copyOf(policy.users()),
          List.copyOf(policy.groups()),
          unless(NamedPolicy.Revision.UNKNOWN, policy.revision()),
          policy.document().sent(),
          unless(Labels.NONE, policy.labels()));
    }

    NamedPolicy named(String name) {
      IdentityPolicy builtIn = NamedPolicy.BUILT_IN.get(name);
      return new NamedPolicy(
          builtIn != null ? builtIn : IdentityPolicy.stored(document.orElse(""), sent),
          Set.copyOf(users),
          Set.copyOf(groups),
          labels.orElse(Labels.NONE),
          revision.orElse(NamedPolicy.Revision.UNKNOWN));
    }
  }

  @JsonInclude(Include.NON_ABSENT)
  private record Inline(String document, Optional<String> sent) {}

  @JsonInclude(Include.NON_ABSENT)
  private record StoredProfile(
      Optional<Instant> created,
      Optional<Labels> labels,
      Set<String> members,
      Map<String, Inline> inline) {
    static StoredProfile of(Profile profile) {
      return new StoredProfile(
          unless(Instant.EPOCH, profile.created()),
          unless(Labels.NONE, profile.labels()),
          profile.members(),
          Maps.transformValues(profile.inline(), one -> new Inline(one.text(), one.sent())));
    }

    Profile profile() {
      return new Profile(
          created.orElse(Instant.EPOCH),
          labels.orElse(Labels.NONE),
          members,
          Maps.transformValues(inline, one -> IdentityPolicy.stored(one.document, one.sent)));
    }
  }

  /// What is sealed. The first version has only what is in `policies`.
  private record Content(
      Map<String, Entry> policies,
      Map<String, StoredProfile> users,
      Map<String, StoredProfile> groups) {
    static Content of(AccountPolicies all) {
      Map<String, StoredProfile> users = new TreeMap<>();
      Map<String, StoredProfile> groups = new TreeMap<>();
      all.profiles()
          .forEach(
              (holder, profile) ->
                  (holder.isUser() ? users : groups).put(holder.name(), StoredProfile.of(profile)));
      return new Content(Maps.transformEntries(all.all(), Entry::of), users, groups);
    }

    static Content read(int version, byte[] open) {
      return version == WITH_PROFILES
          ? Json.read(open, Content.class)
          : new Content(
              Json.MAPPER.readValue(open, new TypeReference<Map<String, Entry>>() {}),
              Map.of(),
              Map.of());
    }

    int version() {
      return users.isEmpty()
              && groups.isEmpty()
              && policies.values().stream()
                  .allMatch(one -> one.sent.isEmpty() && one.labels.isEmpty())
          ? VERSION
          : WITH_PROFILES;
    }

    AccountPolicies all() {
      Map<Holder, Profile> profiles = new HashMap<>();
      users.forEach((login, stored) -> profiles.put(Holder.user(login), stored.profile()));
      groups.forEach((name, stored) -> profiles.put(Holder.group(name), stored.profile()));
      return new AccountPolicies(
          Maps.transformEntries(policies, (name, entry) -> entry.named(name)), profiles);
    }
  }

  private static <T> Optional<T> unless(T usual, T value) {
    return value.equals(usual) ? Optional.empty() : Optional.of(value);
  }

  byte[] write(String account, AccountPolicies policies, RandomGenerator random) {
    Content content = Content.of(policies);
    boolean hasNumbers =
        policies.all().values().stream().anyMatch(one -> one.document().restrictsByNumber());
    int version = hasNumbers ? WITH_PROFILES : content.version();
    byte[] sealed =
        keys.seal(
            Json.bytes(version == VERSION ? content.policies : content),
            context(account, version),
            random);
    return Json.bytes(new Stored(version, Base64.getEncoder().encodeToString(sealed)));
  }

  Opened read(String account, byte[] stored) {
    Optional<AccountPolicies> policies = content(account, stored).map(Content::all);
    if (policies.isEmpty()) {
      LOG.error(
          "the users of account {} are refused: its identity policies are damaged, of a later release, or sealed with a key that is not in cluster.toml",
          account);
    }
    return new Opened(policies);
  }

  private Optional<Content> content(String account, byte[] document) {
    try {
      Stored stored = Json.read(document, Stored.class);
      return stored.version == VERSION || stored.version == WITH_PROFILES
          ? keys.open(Base64.getDecoder().decode(stored.policies), context(account, stored.version))
              .map(open -> Content.read(stored.version, open))
          : Optional.empty();
    } catch (JacksonException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static String context(String account, int version) {
    return (version == VERSION ? "identity policies\n" : "identity policies and groups\n")
        + account;
  }
}
