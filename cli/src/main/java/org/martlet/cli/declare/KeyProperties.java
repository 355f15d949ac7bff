package org.martlet.cli.declare;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.control.operator.TimeText;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.storageservice.policy.IdentityPolicy;

/// What a table `[[key]]` says about a key besides its secret. What is empty stays as it is.
///
/// @param expires has an empty value for never
/// @param policy has an empty value for none
record KeyProperties(
    Optional<String> description,
    Optional<Optional<Instant>> expires,
    Optional<Boolean> readOnly,
    Optional<Optional<IdentityPolicy>> policy,
    Optional<Boolean> disabled) {

  static KeyProperties read(ConfigTable table) {
    Optional<String> description = table.optionalText("description");
    description.ifPresent(
        text -> Checks.made(table, "description", () -> AccessKey.checkedDescription(text)));
    return new KeyProperties(
        description,
        table
            .optionalText("expires")
            .flatMap(text -> Checks.made(table, "expires", () -> end(text))),
        Checks.flag(table, "read_only"),
        policy(table),
        Checks.flag(table, Disabling.KEY));
  }

  private static Optional<Optional<IdentityPolicy>> policy(ConfigTable table) {
    Optional<String> text = table.optionalJson("policy");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        text.filter(given -> !given.equals("none"))
            .flatMap(given -> DeclaredPolicy.document(table, "policy", given)));
  }

  /// No time span: each run would give the key more time.
  private static Optional<Instant> end(String text) {
    if (text.equals("never")) {
      return Optional.empty();
    }
    try {
      return Optional.of(TimeText.parse(text).truncatedTo(ChronoUnit.SECONDS));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "expected a day such as 2030-01-31, a moment with its zone such as 2030-01-31T12:00:00Z, or \"never\"",
          e);
    }
  }

  /// The properties of a key in a proxy's list, or else those of a key without limits.
  static Wanted of(String user, Optional<KeyInfo> listed) {
    return new Wanted(
        user,
        listed.map(KeyInfo::description).orElse(""),
        listed.flatMap(KeyInfo::expires),
        listed.filter(KeyInfo::readOnly).isPresent(),
        listed.flatMap(KeyInfo::policy).map(IdentityPolicy::stored));
  }

  /// An import leaves a key disabled if it is, so only a new key needs to be told.
  Wanted over(Wanted present, boolean isNew) {
    return new Wanted(
        present.user(),
        description.orElse(present.description()),
        expires.orElse(present.expires()),
        readOnly.orElse(present.readOnly()),
        policy.orElse(present.policy()),
        isNew && disabled.orElse(false));
  }

  boolean hasExpired(Instant now) {
    return expires.flatMap(end -> end).filter(end -> !end.isAfter(now)).isPresent();
  }

  static List<String> words(Wanted key) {
    List<String> words = new ArrayList<>(List.of("of " + key.user()));
    if (key.readOnly()) {
      words.add("read-only");
    }
    if (!key.description().isEmpty()) {
      words.add("for " + key.description());
    }
    key.expires().ifPresent(end -> words.add("until " + end));
    key.policy().ifPresent(policy -> words.add("limited to " + policy.text()));
    if (key.disabled()) {
      words.add(Disabling.KEY);
    }
    return words;
  }
}
