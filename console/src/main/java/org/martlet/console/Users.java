package org.martlet.console;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.config.Secret;

/// The users of the API, who also use the console.
public interface Users {
  Duration TOKEN_LIFE = Duration.ofHours(1);

  /// One user.
  ///
  /// @param login `account:user`
  /// @param mark a text that changes with the user's key; sessions are signed with it
  /// @param account the account in the user's storage URL, e.g. `AUTH_test`
  /// @param groups as in tokens
  /// @param pass present for the user of an identity provider, who has no key and no mark
  record User(String login, String mark, String account, Set<String> groups, Optional<Pass> pass) {
    /// Whether the user may see the state of the cluster.
    boolean isOperator() {
      return groups.contains(".reseller_admin") || groups.contains(".reseller_reader");
    }

    /// Without the mark.
    @Override
    public String toString() {
      return login;
    }
  }

  /// The token that stands for an external user, about whom the cluster stores nothing.
  ///
  /// @param name what people call the user
  record Pass(Secret token, Instant expires, String name) {}

  /// The cluster does not answer, so nobody knows whether there is such a user.
  final class Unavailable extends RuntimeException {
    private static final long serialVersionUID = 1;

    static final String FOR_USERS =
        "The cluster cannot look up users now: too few of the disks that store them answer. If it"
            + " lasts, run “martlet status” on"
            + " a server, which says what to start or replace. Users in proxy-server.toml can still"
            + " sign in.";

    public Unavailable() {
      super(FOR_USERS);
    }
  }

  /// A sign-in fails for another reason than a wrong key. The message is for the user.
  final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;
    final int status;

    public Refusal(int status, String message) {
      super(message);
      this.status = status;
    }
  }

  /// The present local user with that login; may block.
  ///
  /// @throws Unavailable if the user cannot be looked up now
  Optional<User> find(String login);

  /// The user with that login and key; takes as long if there is none.
  ///
  /// @param login without a colon, the name in a directory
  /// @throws Refusal e.g. after too many wrong keys at the APIs
  /// @throws Unavailable if the user cannot be looked up now
  Optional<User> logIn(Optional<InetAddress> from, String login, String key);

  /// A token's user, if the token is valid.
  ///
  /// @throws Unavailable if the user cannot be looked up now
  Optional<User> holder(String token);

  /// Issues a token for the API.
  String token(User user, Duration life);

  /// The value of `temp_url_user`, by which a share link to an account's object ends with its user.
  String linkAuthor(User user, String account);

  /// Whether any rule may let the user create buckets in the user's own account; also true if that is unknown now.
  boolean mayCreateBuckets(User user);

  /// Ends a session at all proxies, and remembers that until it would have ended anyway.
  void signOut(String session, Instant until);

  boolean hasSignedOut(String session);

  ExternalUsers external();

  /// The beginnings of accounts in storage URLs, e.g. `AUTH_`. Pages leave out the first.
  List<String> accountPrefixes();

  /// Notes an attempt with a wrong user or key.
  void refused();
}
