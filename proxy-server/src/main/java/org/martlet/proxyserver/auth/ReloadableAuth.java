package org.martlet.proxyserver.auth;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.proxyserver.front.Filter;
import org.martlet.storageservice.policy.Principal;

/// Authentication whose users can be reloaded while the proxy runs. Each request uses the users at
/// the time of its arrival. Issued tokens of configured users stay valid until they expire.
///
/// - Threads: any.
public final class ReloadableAuth implements Authenticator {
  private final AtomicLong wrongKeysBefore = new AtomicLong();
  private final AtomicLong wrongTokensBefore = new AtomicLong();
  private volatile TempAuth current;

  public ReloadableAuth(TempAuth first) {
    this.current = first;
  }

  public synchronized void change(TempAuth next) {
    TempAuth before = current;
    current = next;
    wrongKeysBefore.addAndGet(before.wrongKeys());
    wrongTokensBefore.addAndGet(before.wrongTokens());
  }

  /// Counts a request that was signed with a wrong key.
  public void countWrongKey() {
    wrongKeysBefore.incrementAndGet();
  }

  /// Failed attempts with a wrong user or key, since the start.
  public long wrongKeys() {
    return wrongKeysBefore.get() + current.wrongKeys();
  }

  /// Requests with a forged or expired token of this cluster, since the start.
  public long wrongTokens() {
    return wrongTokensBefore.get() + current.wrongTokens();
  }

  /// The configured user with that login, `account:user`, and the user's key.
  public Optional<UserKey> userKey(String login) {
    return current.userKey(login);
  }

  /// The groups of all configured users, in the order of their logins.
  public Map<String, List<String>> configuredGroups() {
    return current.configuredGroups();
  }

  /// The user with that login, configured or stored, even a disabled one.
  ///
  /// @throws org.martlet.storageservice.container.Failure if nobody can look up the user now
  public Optional<KnownUser> user(String login) {
    return current.user(login);
  }

  /// The same for a credential, which counts only while its user is enabled.
  public Optional<KnownUser> enabledUser(String login) {
    return user(login).filter(user -> !user.isDisabled());
  }

  /// The account of all users, configured or stored, unless they have several; may block.
  public Optional<String> onlyAccount() {
    return current.onlyAccount();
  }

  /// The login for a name without a colon, while there is only one account. Other names stay.
  public String qualified(String name) {
    return current.qualified(name);
  }

  /// Whether a group decides who owns an account, or who is an operator.
  public boolean isOfOwnership(String group) {
    return current.isOfOwnership(group);
  }

  /// Whether a name in an ACL may mean any user.
  ///
  /// @throws org.martlet.storageservice.container.Failure if nobody can look up users now
  public boolean mayMeanAnybody(String name) {
    return current.mayMeanAnybody(name);
  }

  /// The user with that login and key. The caller counts failures.
  ///
  /// @throws org.martlet.storageservice.container.Failure if nobody can look up the user now
  public Optional<KnownUser> logIn(String login, String key) {
    return current.logIn(login, key);
  }

  /// Whether clients may use an account of that name.
  public boolean serves(String account) {
    return current.serves(account);
  }

  /// The name in storage URLs of the account that logins name: `AUTH_test` for `test`.
  public String storageAccount(String account) {
    return current.storageAccount(account);
  }

  /// The beginnings of accounts in storage URLs; the first is that of [#storageAccount].
  public List<String> accountPrefixes() {
    return current.accountPrefixes();
  }

  /// A user as the sender of requests.
  public Principal principal(Identity user) {
    return current.principal(user);
  }

  /// Whether a user of that account would be in a group that owns something else.
  public boolean isReserved(String account) {
    return current.isReserved(account);
  }

  /// Issues the token that the user would get by logging in.
  public String token(KnownUser user, Duration life) {
    return current.token(user, life);
  }

  /// The user to whom a token was issued, if it is valid.
  ///
  /// @throws org.martlet.storageservice.container.Failure if nobody can look up the user now
  public Optional<Identity> identity(String token) {
    return current.identity(token);
  }

  /// Who a user with these groups, such as `.admin`, would be.
  public Identity identity(String login, List<String> groups) {
    return current.identity(login, groups);
  }

  /// Whether the caller owns the account of a user.
  ///
  /// @param login `account:user`, or the account alone
  public boolean owns(Principal who, String login) {
    return current.owns(who, login);
  }

  /// Whether the caller may get a key that signs requests as a user. Nobody may gain a group in
  /// that way.
  public boolean mayActAs(Principal who, KnownUser user) {
    return current.mayActAs(who, user);
  }

  /// Answers requests to the log-in URL.
  public Filter endpoint(DirectoryLogIn directories, PasswordGuesses guesses) {
    return (request, next) -> current.endpoint(directories, guesses).handle(request, next);
  }

  @Override
  public Result authenticate(Proof proof) {
    return current.authenticate(proof);
  }

  /// Whether the configuration gives cluster groups to a name that an owner has given to a stored
  /// user. That owner may hold its access keys.
  public boolean outranksUserOfOwner(String login) {
    return current.outranksUserOfOwner(login);
  }
}
