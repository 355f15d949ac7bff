package org.martlet.proxyserver.auth.keys;

import java.time.Duration;
import java.util.Optional;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.storageservice.policy.Principal;

/// No list has the users of OpenID Connect and LDAP. So the access key of such a user keeps a copy
/// of the session in which it was made: it has those rights, and ends when the user's sessions are
/// revoked.
///
/// - Threads: any; blocks.
public interface KeySessions {
  /// How long the keys of this user may last; empty if the user has no such session.
  Optional<Duration> maxLife(Principal user);

  /// A sealed copy of a token's session, for this key alone. Empty unless the token is valid, and
  /// belongs to the key's user.
  Optional<String> copy(String token, AccessKey key);

  /// Empty if the session has ended.
  Optional<User> user(String copy, AccessKey key);

  /// Whose rights a key has.
  record User(KnownUser known, Principal principal) {}
}
