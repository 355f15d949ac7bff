package org.martlet.proxyserver.auth.keys;

import java.time.Instant;
import java.util.Optional;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;

/// An access key without its secret.
///
/// @param id 20 characters, unless the key was imported
/// @param user the user whose rights it has, `account:user`
/// @param description its purpose; may be empty
/// @param created in whole seconds
/// @param expires the time when it expires, in whole seconds; empty for never
/// @param readOnly whether it only allows reading, whatever rights its user has
/// @param policy what it allows at most
/// @param session that of an external user, sealed; see [KeySessions]
/// @param disabled whether it is refused until somebody enables it
/// @param admin whether it may administer, as far as its user may
public record AccessKey(
    String id,
    String user,
    String description,
    Instant created,
    Optional<Instant> expires,
    boolean readOnly,
    Optional<IdentityPolicy> policy,
    Optional<String> session,
    boolean disabled,
    boolean admin) {
  static final int MAX_DESCRIPTION = 256;

  public AccessKey {
    if (id.isEmpty() || user.indexOf(':') <= 0) {
      throw new IllegalArgumentException("an access key has no id or no user");
    }
    checkedDescription(description);
    if (admin && (readOnly || policy.isPresent() || expires.isPresent() || session.isPresent())) {
      throw new IllegalArgumentException(
          "an admin key could make keys without its limits, so it cannot be read-only, have a policy, expire, or belong to an external user");
    }
  }

  public AccessKey(
      String id,
      String user,
      String description,
      Instant created,
      Optional<Instant> expires,
      boolean readOnly) {
    this(id, user, description, created, expires, readOnly, Optional.empty());
  }

  public AccessKey(
      String id,
      String user,
      String description,
      Instant created,
      Optional<Instant> expires,
      boolean readOnly,
      Optional<IdentityPolicy> policy) {
    this(id, user, description, created, expires, readOnly, policy, Optional.empty(), false, false);
  }

  AccessKey inSession(String sealed) {
    return new AccessKey(
        id,
        user,
        description,
        created,
        expires,
        readOnly,
        policy,
        Optional.of(sealed),
        disabled,
        admin);
  }

  AccessKey withDisabled(boolean state) {
    return new AccessKey(
        id, user, description, created, expires, readOnly, policy, session, state, admin);
  }

  AccessKey marked() {
    return new AccessKey(
        id, user, description, created, expires, readOnly, policy, session, disabled, true);
  }

  /// Whether it allows less than its user may, or ends.
  public boolean isLimited() {
    return readOnly || policy.isPresent() || expires.isPresent();
  }

  /// How far it has the rights of its user.
  public Limit limit() {
    return Limit.both(
        readOnly ? Limit.READ_ONLY : Limit.NONE,
        policy.<Limit>map(Limit.Policy::new).orElse(Limit.NONE));
  }

  /// @throws IllegalArgumentException with a text for the user
  public static String checkedDescription(String description) {
    if (description.length() > MAX_DESCRIPTION
        || description.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "the description must be one line of at most " + MAX_DESCRIPTION + " characters");
    }
    return description;
  }

  boolean isValid(Instant now) {
    return expires.filter(end -> !end.isAfter(now)).isEmpty();
  }
}
