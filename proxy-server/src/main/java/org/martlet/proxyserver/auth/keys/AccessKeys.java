package org.martlet.proxyserver.auth.keys;

import com.google.common.base.Ticker;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.keys.KeyDocument.Opened;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;
import org.martlet.storageservice.seal.SealCheck;
import org.martlet.storageservice.seal.SealingKeys;

/// Makes, imports, lists, disables and revokes access keys, and finds the key that signed a
/// request. A key has the rights that its user has now, and none if the user is disabled or
/// removed. For the keys of external users, see [KeySessions].
///
/// - Errors: an [ApiException] if the caller lacks a right, a [Failure] if the cluster does not
///   answer.
/// - Threads: any; blocks.
public final class AccessKeys implements Authenticator {
  public static final String CONTAINER = "keys";

  private static final int MANY = 1000;

  /// The ids of Keystone's EC2 credentials, which a stored key would hide.
  private static final Pattern OF_KEYSTONE = Pattern.compile("[0-9a-f]{32}");

  private final KeyStore store;
  private final RevokedKeys revoked;
  private final KnownEntries<Opened> known;

  /// Anybody can make up ids that look imported: they must not push the others out.
  private final KnownEntries<Opened> knownImported;

  private final AccessKeyIds ids;
  private final ReloadableAuth users;
  private final KeySessions sessions;
  private final KeyUses uses;
  private final int maxPerUser;
  private final Environment around;

  /// What the process provides.
  ///
  /// @param ticker nanoseconds since any moment
  /// @param random must not be guessed
  /// @param executor runs each task on a thread of its own
  public record Environment(
      InstantSource clock, Ticker ticker, RandomGenerator random, Executor executor) {}

  /// Opens the containers whose objects store keys and users.
  @FunctionalInterface
  public interface Place {
    /// The account that holds them.
    String ACCOUNT = ".users";

    /// The container for what has been revoked. It may use the reserve of a full disk.
    String REVOCATIONS = "revocations";

    /// @param account one of the cluster's own accounts
    SmallObjects in(String account, String container);
  }

  public AccessKeys(
      AccessKeyConfig config,
      SealingKeys sealing,
      Place place,
      ReloadableAuth users,
      KeySessions sessions,
      Environment around) {
    SmallObjects objects = place.in(Place.ACCOUNT, CONTAINER);
    this.store = new KeyStore(objects, sealing, around.random());
    this.revoked = new RevokedKeys(place.in(Place.ACCOUNT, Place.REVOCATIONS), sealing);
    this.known =
        new KnownEntries<>(
            store::find, Opened::memory, objects, config, around.executor(), around.ticker());
    this.knownImported =
        new KnownEntries<>(
            store::find, Opened::memory, objects, config, around.executor(), around.ticker());
    this.ids = new AccessKeyIds(sealing);
    this.users = users;
    this.sessions = sessions;
    this.uses = new KeyUses(store, config.maxCached(), around);
    this.maxPerUser = config.maxPerUser();
    this.around = around;
  }

  /// The properties of a new key.
  ///
  /// @param user `account:user`
  /// @param expires empty for never
  /// @param policy what the key allows at most
  /// @param disabled false leaves an existing key as it is: no import enables one
  /// @param admin whether the key may administer
  public record Wanted(
      String user,
      String description,
      Optional<Instant> expires,
      boolean readOnly,
      Optional<IdentityPolicy> policy,
      boolean disabled,
      boolean admin) {
    public Wanted(
        String user,
        String description,
        Optional<Instant> expires,
        boolean readOnly,
        Optional<IdentityPolicy> policy,
        boolean disabled) {
      this(user, description, expires, readOnly, policy, disabled, false);
    }

    public Wanted(
        String user,
        String description,
        Optional<Instant> expires,
        boolean readOnly,
        Optional<IdentityPolicy> policy) {
      this(user, description, expires, readOnly, policy, false);
    }

    public Wanted(String user, String description, Optional<Instant> expires, boolean readOnly) {
      this(user, description, expires, readOnly, Optional.empty());
    }

    public static Wanted like(AccessKey key) {
      return new Wanted(
          key.user(),
          key.description(),
          key.expires(),
          key.readOnly(),
          key.policy(),
          key.disabled(),
          key.admin());
    }

    /// Whether it cannot be an admin key.
    public boolean isLimited() {
      return readOnly || policy.isPresent() || expires.isPresent();
    }

    public Wanted withAdmin(boolean state) {
      return new Wanted(user, description, expires, readOnly, policy, disabled, state);
    }

    public Wanted withDisabled(boolean state) {
      return new Wanted(user, description, expires, readOnly, policy, state, admin);
    }

    public Wanted withDescription(String text) {
      return new Wanted(user, text, expires, readOnly, policy, disabled, admin);
    }

    /// With an end, it is no admin key.
    public Wanted withExpiry(Optional<Instant> end) {
      return new Wanted(user, description, end, readOnly, policy, disabled, admin && end.isEmpty());
    }

    /// With a policy, it is no admin key.
    public Wanted withPolicy(Optional<IdentityPolicy> limit) {
      return new Wanted(
          user, description, expires, readOnly, limit, disabled, admin && limit.isEmpty());
    }
  }

  /// A new key with its secret, which is never shown again.
  public record Made(AccessKey key, String secret) {
    /// Leaves out the secret.
    @Override
    public String toString() {
      return key.toString();
    }
  }

  public int maxPerUser() {
    return maxPerUser;
  }

  /// How long a user's own keys may last; empty for ever.
  public Optional<Duration> maxLife(Principal user) {
    return sessions.maxLife(user);
  }

  /// Makes a key for a local user, or for the external user who asks.
  ///
  /// @param token with which the caller has logged in
  public Made create(Principal by, Wanted wanted, String token) throws InterruptedException {
    Optional<Duration> life = maxLife(by).filter(any -> by.id().equals(wanted.user()));
    if (life.isEmpty()) {
      return create(by, wanted);
    }
    Instant latest = around.clock().instant().plus(life.get());
    Instant expires = wanted.expires().orElse(latest);
    if (expires.isAfter(latest)) {
      throw ApiException.badRequest(
          "The key of an external user must expire by %s (max_key_life): choose an earlier time."
              .formatted(latest.truncatedTo(ChronoUnit.SECONDS)));
    }
    AccessKey key =
        key(
            ids.next(around.random()),
            wanted.withExpiry(Optional.of(expires)).withAdmin(wanted.admin()));
    return add(
        key.inSession(
            sessions
                .copy(token, key)
                .orElseThrow(
                    () -> new ApiException(403, "Your session has ended: log in again."))));
  }

  /// Makes a key for a local user.
  public Made create(Principal by, Wanted wanted) throws InterruptedException {
    mustMake(by, wanted);
    return add(key(ids.next(around.random()), wanted));
  }

  /// Makes a key with a chosen id and secret for a local user.
  public AccessKey create(Principal by, Wanted wanted, KeyPair pair) throws InterruptedException {
    mustMake(by, wanted);
    mustBeFree(by, pair.id());
    AccessKey key = key(pair.id(), notOfVariables(wanted));
    mustHaveRoom(key.user());
    if (!put(key, pair.secret(), Optional.empty())) {
      throw taken(key.id());
    }
    return key;
  }

  /// Refuses an id that is taken, without telling by whom, or that could be given to somebody else.
  public void mustBeFree(Principal by, String id) throws InterruptedException {
    if (KeyPair.isId(id) && store.find(id).isPresent()) {
      throw taken(id);
    }
    if (!by.isResellerAdmin() && (AccessKeyIds.hasShape(id) || OF_KEYSTONE.matcher(id).matches())) {
      throw ApiException.badRequest(
          "The id has the form of those that Martlet or Keystone make: choose another.");
    }
  }

  private static ApiException taken(String id) {
    return new ApiException(
        ApiCode.ALREADY_EXISTS, "The access key id " + id + " is taken: choose another.");
  }

  private static Wanted notOfVariables(Wanted wanted) {
    if (wanted.description().equals(KeyGuard.OF_VARIABLES)) {
      throw ApiException.badRequest(
          "That description is reserved for the key of the server's variables.");
    }
    return wanted;
  }

  /// Gives the key of a local user other properties, and perhaps another secret.
  public AccessKey update(
      Principal by, String id, Optional<String> secret, UnaryOperator<Wanted> change)
      throws InterruptedException {
    Opened found = intact(by, id);
    AccessKey old = found.key();
    if (old.session().isPresent()) {
      throw new ApiException(409, "The key of an external user cannot be changed: make a new one.");
    }
    mustMake(by, Wanted.like(old));
    AccessKey stated = key(id, notOfVariables(change.apply(Wanted.like(old))));
    AccessKey next =
        new AccessKey(
            id,
            old.user(),
            stated.description(),
            old.created(),
            stated.expires(),
            stated.readOnly(),
            stated.policy(),
            Optional.empty(),
            old.disabled(),
            stated.admin());
    if (!put(
        next,
        KeyPair.sent(id, secret.or(found::secret).orElseThrow()).secret(),
        Optional.of(found))) {
      throw contested(id);
    }
    return next;
  }

  /// Gives a user's key another secret, if it has the old one. To know that is all the right it
  /// takes.
  ///
  /// @return whether there was such a key
  public boolean replaceSecret(String user, String id, String old, String next)
      throws InterruptedException {
    Optional<Opened> found =
        (KeyPair.isId(id) ? store.find(id) : Optional.<Opened>empty())
            .filter(
                one -> one.key().user().equals(user) && one.key().isValid(around.clock().instant()))
            .filter(one -> one.secret().equals(Optional.of(old)));
    if (found.isPresent() && !put(found.get().key(), KeyPair.sent(id, next).secret(), found)) {
      throw contested(id);
    }
    return found.isPresent();
  }

  /// The key with a user's name, as `mc admin user add` makes it, if its secret passes a test.
  public Optional<Made> ofName(String user, Predicate<String> secret) throws InterruptedException {
    String id = OwnUsers.nameOf(user);
    return (KeyPair.isId(id) ? store.find(id) : Optional.<Opened>empty())
        .filter(one -> one.key().user().equals(user))
        .flatMap(one -> one.secret().filter(secret).map(text -> new Made(one.key(), text)));
  }

  private void mustMake(Principal by, Wanted wanted) {
    if (!OwnUsers.isOwn(by) && (!by.isResellerAdmin() || by.id().equals(wanted.user()))) {
      throw new ApiException(
          403,
          "Users of an external provider get no lasting access keys, which would outlast their rights there. With OpenID Connect or LDAP, make a key for yourself or ask STS; with Keystone, get EC2 credentials there.");
    }
    if (!by.id().equals(wanted.user()) && !users.owns(by, wanted.user())) {
      throw denied(wanted.user());
    }
    KnownUser user =
        users
            .user(wanted.user())
            .orElseThrow(
                () ->
                    ApiException.badRequest(
                            "There is no user "
                                + wanted.user()
                                + "."
                                + (wanted.user().contains("@")
                                    ? " External users make their keys themselves."
                                    : ""))
                        .as(ApiCode.NO_SUCH_USER));
    if (!users.mayActAs(by, user)) {
      throw new ApiException(
          403, wanted.user() + " has rights that you lack: only that user can make such keys.");
    }
  }

  private Made add(AccessKey key) throws InterruptedException {
    mustHaveRoom(key.user());
    String secret = Secrets.next(around.random());
    store.add(key, secret);
    known.forget(key.id());
    return new Made(key, secret);
  }

  private void mustHaveRoom(String user) throws InterruptedException {
    if (store.count(user, maxPerUser) >= maxPerUser) {
      throw new ApiException(
          ApiCode.LIMIT_EXCEEDED,
          user + " has " + maxPerUser + " access keys: revoke one that is not used.");
    }
  }

  /// How to import a key.
  ///
  /// @param replace whether the user's key with that id may get another secret or other properties
  /// @param dryRun whether only to tell what would change
  /// @param again whether a revoked key may come back
  public record Import(
      KeyPair pair, Wanted wanted, boolean replace, boolean dryRun, boolean again) {
    public Import(KeyPair pair, Wanted wanted, boolean replace, boolean dryRun) {
      this(pair, wanted, replace, dryRun, false);
    }
  }

  /// What an import does.
  public enum Change {
    CREATED,
    REPLACED,
    UNCHANGED
  }

  /// The key after an import.
  public record Imported(AccessKey key, Change change) {}

  /// Stores a key that programs have already. Only operators may: a refusal tells whose key
  /// has the id. An admin key stays one while it keeps its secret and gets no limit.
  public Imported importKey(Principal by, Import given) throws InterruptedException {
    if (!by.isResellerAdmin()) {
      throw new ApiException(403, "Only operators, members of .reseller_admin, may import keys.");
    }
    AccessKey stated = key(given.pair().id(), given.wanted());
    Optional<Opened> found = store.find(stated.id());
    boolean hasSecret = found.flatMap(Opened::secret).equals(Optional.of(given.pair().secret()));
    if (!hasSecret && !given.again() && revoked.includes(given.pair(), found.isPresent())) {
      throw new ApiException(
          ApiCode.KEY_REVOKED,
          "The access key %s was revoked: give it a new id or secret, or bring it back with 'martlet keys import --again'."
              .formatted(stated.id()));
    }
    boolean staysAdmin = hasSecret && !stated.isLimited() && found.orElseThrow().key().admin();
    AccessKey key =
        (staysAdmin ? stated.marked() : stated)
            .withDisabled(
                stated.disabled() || found.filter(old -> old.key().disabled()).isPresent());
    Change change = found.map(old -> change(old, key, given)).orElse(Change.CREATED);
    if (change == Change.UNCHANGED) {
      return new Imported(found.orElseThrow().key(), change);
    }
    if (users.user(key.user()).isEmpty()) {
      throw new ApiException(
          ApiCode.NO_SUCH_USER, "There is no user " + key.user() + ": create the user first.");
    }
    if (change == Change.CREATED) {
      mustHaveRoom(key.user());
    }
    if (!given.dryRun() && !put(key, given.pair().secret(), found)) {
      throw contested(key.id());
    }
    return new Imported(key, change);
  }

  private static Change change(Opened found, AccessKey key, Import given) {
    AccessKey old = found.key();
    if (!old.user().equals(key.user())) {
      throw new ApiException(
          409, "The access key " + key.id() + " belongs to " + old.user() + ": revoke it first.");
    }
    boolean hasSecret = found.secret().equals(Optional.of(given.pair().secret()));
    if (hasSecret
        && old.description().equals(key.description())
        && old.expires().equals(key.expires())
        && old.limit().equals(key.limit())
        && old.disabled() == key.disabled()
        && old.admin() == key.admin()) {
      return Change.UNCHANGED;
    }
    if (!given.replace()) {
      throw new ApiException(
          409,
          "%s has the access key %s already, with %s: say that it is to be replaced (replace)."
              .formatted(old.user(), key.id(), hasSecret ? "other properties" : "another secret"));
    }
    return Change.REPLACED;
  }

  private boolean put(AccessKey key, String secret, Optional<Opened> found)
      throws InterruptedException {
    if (found.flatMap(Opened::secret).filter(old -> !old.equals(secret)).isPresent()) {
      revoked.remember(found.get(), RevokedKeys.Fate.REPLACED);
    }
    try {
      return store.put(key, secret, found);
    } finally {
      forgetEverywhere(List.of(key.id()));
    }
  }

  private static ApiException contested(String id) {
    return new ApiException(
        409, "Somebody else has changed the access key " + id + " just now: try again.");
  }

  private void forgetEverywhere(List<String> changed) throws InterruptedException {
    changed.forEach(knownImported::forget);
    known.forgetEverywhere(changed);
  }

  private AccessKey key(String id, Wanted wanted) {
    Instant now = around.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    Optional<Instant> expires = wanted.expires().map(end -> end.truncatedTo(ChronoUnit.SECONDS));
    if (expires.filter(end -> !end.isAfter(now)).isPresent()) {
      throw ApiException.badRequest("The key would have expired already.");
    }
    try {
      return new AccessKey(
          id,
          wanted.user(),
          wanted.description(),
          now,
          expires,
          wanted.readOnly(),
          wanted.policy(),
          Optional.empty(),
          wanted.disabled(),
          wanted.admin());
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  private static ApiException denied(String whose) {
    return new ApiException(403, "The access keys of " + whose + " are not yours to manage.");
  }

  /// A page of a list.
  ///
  /// @param next the position of the next page; empty at the end
  public record Page(List<AccessKey> keys, Optional<String> next) {}

  /// @param whose `account:user`, an account for the keys of all its users, or nothing for all
  /// @param after the position from the previous page; empty for the first
  public Page list(Principal by, String whose, String after, int limit)
      throws InterruptedException {
    if (!by.id().equals(whose) && !users.owns(by, whose)) {
      throw denied(whose);
    }
    SmallObjects.Page<Opened> page = store.list(whose, after, limit);
    Instant now = around.clock().instant();
    return new Page(
        page.found().stream().map(Opened::key).filter(key -> key.isValid(now)).toList(),
        page.last());
  }

  /// Tells of a page of all keys whether a sealing key opens them.
  public SealCheck.Page seals(String after, int limit) throws InterruptedException {
    SmallObjects.Page<Opened> page = store.list("", after, limit);
    return SealCheck.Page.of(
        page.found(), one -> one.key().id(), one -> one.secret().isPresent(), page.last());
  }

  /// What has become of a key.
  ///
  /// @param lastUse empty if none is recorded
  /// @param hasEnded whether the session of its external user has
  /// @param isUnreadable whether no sealing key opens its secret, so that it signs nothing
  public record State(
      AccessKey key,
      Optional<Instant> lastUse,
      boolean hasEnded,
      boolean isUserDisabled,
      boolean isUnreadable) {}

  public List<State> states(Page page) throws InterruptedException {
    return FewAtOnce.found(page.keys(), KeyStore.AT_ONCE, key -> Optional.of(state(key)));
  }

  public State state(AccessKey key) throws InterruptedException {
    Optional<KnownUser> user = userOf(key).map(KeySessions.User::known);
    return new State(
        key,
        store.lastUse(key),
        key.session().isPresent() && user.isEmpty(),
        user.filter(KnownUser::isDisabled).isPresent(),
        store.find(key.id()).filter(found -> found.secret().isEmpty()).isPresent());
  }

  /// Disables or enables a key, and returns when all proxies follow. To enable a key takes the
  /// right to make it.
  public AccessKey setDisabled(Principal by, String id, boolean disabled)
      throws InterruptedException {
    Opened found = intact(by, id);
    AccessKey next = found.key().withDisabled(disabled);
    if (!disabled
        && !by.isResellerAdmin()
        && userOf(next).filter(user -> users.mayActAs(by, user.known())).isEmpty()) {
      throw new ApiException(
          403,
          "Only "
              + next.user()
              + " or an operator can enable this key: it may have rights that you lack.");
    }
    try {
      if (!next.equals(found.key()) && !store.change(found, next)) {
        throw contested(id);
      }
    } finally {
      forgetEverywhere(List.of(id));
    }
    return next;
  }

  /// Revokes a key, and returns when no proxy accepts it any more.
  public void revoke(Principal by, String id) throws InterruptedException {
    remove(List.of(managed(by, id)));
  }

  public AccessKey get(Principal by, String id) throws InterruptedException {
    return managed(by, id).key();
  }

  /// Whether a user has a key with this id and secret.
  public boolean hasSecret(String user, String id, String secret) {
    return find(id)
        .filter(
            found ->
                found.key().user().equals(user)
                    && MessageDigest.isEqual(
                        found.secret().getBytes(StandardCharsets.UTF_8),
                        secret.getBytes(StandardCharsets.UTF_8)))
        .isPresent();
  }

  /// A managed key that can be sealed again.
  private Opened intact(Principal by, String id) throws InterruptedException {
    Opened found = managed(by, id);
    if (!found.key().isValid(around.clock().instant())) {
      throw noSuchKey();
    }
    if (found.secret().isEmpty()) {
      throw new ApiException(
          409,
          id
              + " was changed on a disk, or sealed with a key that is not in cluster.toml: revoke it.");
    }
    return found;
  }

  /// A key of the caller, or of an account that the caller owns.
  Opened managed(Principal by, String id) throws InterruptedException {
    Optional<Opened> key = KeyPair.isId(id) ? store.find(id) : Optional.empty();
    return key.filter(
            found -> by.id().equals(found.key().user()) || users.owns(by, found.key().user()))
        .orElseThrow(AccessKeys::noSuchKey);
  }

  public static ApiException noSuchKey() {
    return new ApiException(ApiCode.NO_SUCH_KEY, "You have no such access key.");
  }

  /// A removal that fails may have taken effect, and its repetition would not find the key.
  private void remove(List<Opened> keys) throws InterruptedException {
    try {
      for (Opened found : keys) {
        revoked.remember(found, RevokedKeys.Fate.REVOKED);
        store.remove(found.key());
      }
    } finally {
      forgetEverywhere(keys.stream().map(found -> found.key().id()).toList());
    }
  }

  /// Whether there are keys that were made for a user, even if the user was removed since.
  ///
  /// @param user `account:user`
  public boolean hasAny(String user) throws InterruptedException {
    return hasAny(user, key -> true);
  }

  boolean isImported(AccessKey key) {
    return !ids.isGenuine(key.id());
  }

  public boolean hasAny(String user, Predicate<AccessKey> test) throws InterruptedException {
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      SmallObjects.Page<Opened> page = store.list(one(user), after.get(), MANY);
      if (page.found().stream().map(Opened::key).anyMatch(test)) {
        return true;
      }
      after = page.last();
    }
    return false;
  }

  /// Revokes all keys of a user.
  ///
  /// @param user `account:user`
  /// @return how many there were
  public int revokeAll(String user) throws InterruptedException {
    int count = 0;
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      SmallObjects.Page<Opened> page = store.list(one(user), after.get(), MANY);
      remove(page.found());
      count += page.found().size();
      after = page.last();
    }
    return count;
  }

  /// Makes sure that a text names one user: an account alone would mean all its users.
  private static String one(String user) {
    if (user.indexOf(':') <= 0) {
      throw new IllegalArgumentException(user + " is no account:user");
    }
    return user;
  }

  @Override
  public Result authenticate(Proof proof) {
    return proof instanceof Proof.KeyId key
        ? find(key).filter(Signing::isEnabled).map(this::pair).orElse(Result.NOT_MINE)
        : Result.NOT_MINE;
  }

  private Result pair(Signing found) {
    return new Result.KeyPair(
        found.principal(),
        found.user().account(),
        found.secret(),
        () -> uses.note(found.key()),
        found.key().admin());
  }

  private Optional<KeySessions.User> userOf(AccessKey key) {
    return key.session().isPresent()
        ? sessions.user(key.session().get(), key)
        : users
            .user(key.user())
            .filter(user -> !users.outranksUserOfOwner(user.login()))
            .map(user -> new KeySessions.User(user, users.principal(user.identity())));
  }

  /// The user whose rights a key has, even a disabled one.
  public Optional<Principal> holder(AccessKey key) {
    return userOf(key).map(KeySessions.User::principal);
  }

  private Optional<Signing> signing(Opened found) {
    AccessKey key = found.key();
    return userOf(key)
        .map(
            user ->
                new Signing(
                    key, secretOf(found), user.known(), user.principal().limitedTo(key.limit())));
  }

  /// A key with its secret and user, to check a request's signature.
  ///
  /// @param user the user's current settings
  /// @param principal the user, within the key's limits
  public record Signing(AccessKey key, String secret, KnownUser user, Principal principal) {
    /// Whether neither the key nor its user is disabled.
    public boolean isEnabled() {
      return !key.disabled() && !user.isDisabled();
    }

    /// Leaves out the secret.
    @Override
    public String toString() {
      return key.toString();
    }
  }

  /// The key with that id, if it has not ended. It may be disabled.
  ///
  /// @param id as a client sent it: any text
  public Optional<Signing> find(String id) {
    return find(new Proof.KeyId(id));
  }

  private Optional<Signing> find(Proof.KeyId key) {
    String id = key.id();
    boolean isMadeHere = key.isFromToken() ? AccessKeyIds.hasShape(id) : ids.isGenuine(id);
    if (!isMadeHere && !(KeyPair.isId(id) && store.mayBeImported(id))) {
      return Optional.empty();
    }
    return Failure.ifInterrupted(() -> (isMadeHere ? known : knownImported).find(id))
        .filter(found -> found.secret().isPresent() || ids.isGenuine(id))
        .filter(found -> found.key().isValid(around.clock().instant()))
        .flatMap(this::signing);
  }

  /// The secret of a stored key. A cluster key made the id, and so sealed the secret, too: if no
  /// key opens it, somebody changed it.
  private static String secretOf(Opened found) {
    return found
        .secret()
        .orElseThrow(
            () -> Failure.unavailable("no secret of the cluster opens the stored access key"));
  }
}
