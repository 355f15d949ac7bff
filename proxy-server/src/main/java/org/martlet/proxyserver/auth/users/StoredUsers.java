package org.martlet.proxyserver.auth.users;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.martlet.proxyserver.auth.ClusterUsers;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.proxyserver.auth.keys.Secrets;
import org.martlet.proxyserver.auth.users.UserDocument.Opened;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.SharedPlaces;
import org.martlet.storageservice.rights.OwnUsers;
import org.martlet.storageservice.seal.SealingKeys;

/// The users that the cluster stores: finds them, and changes them.
///
/// - Errors: an [ApiException] with a text for the operator; a [Failure] if the cluster does not
///   answer.
/// - Threads: any; blocks.
public final class StoredUsers implements ClusterUsers {
  /// The most users that are read to find a group: groups have no index.
  private static final int MOST_SEARCHED = 200;

  /// The most users that owners can give an account.
  private static final int MAX_OF_ACCOUNT = 5000;

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int MIN_KEY = 8;
  private static final int MAX_KEY = 256;

  /// The name under which the accounts are cached. No user has it.
  private static final String ACCOUNTS = "accounts";

  private final UserStore store;
  private final KnownEntries<List<String>> accounts;
  private final KnownEntries<Opened> known;
  private final LogIns logIns;
  private final Hashing hashing;
  private final SharedPlaces hashTurn = new SharedPlaces(1, 1);
  private final AccessKeys.Environment around;

  /// How slowly keys are hashed.
  ///
  /// @param atOnce the most log-ins that are checked at the same time
  /// @param threads runs each task on a thread of the system
  public record Hashing(int rounds, int atOnce, Executor threads) {
    /// Leaves half of the processors to requests.
    public static Hashing on(int processors, Executor threads) {
      return new Hashing(KeyHash.ROUNDS, Math.max(1, processors / 2), threads);
    }
  }

  public StoredUsers(
      AccessKeyConfig config,
      SealingKeys sealing,
      AccessKeys.Place place,
      Hashing hashing,
      AccessKeys.Environment around) {
    SmallObjects objects = place.in(AccessKeys.Place.ACCOUNT, UserStore.CONTAINER);
    this.store = new UserStore(objects, sealing, around.random());
    this.known =
        new KnownEntries<>(store::findToLogIn, objects, config, around.executor(), around.ticker());
    this.accounts =
        new KnownEntries<>(
            name -> Optional.of(store.firstTwoAccounts()),
            objects,
            config,
            around.executor(),
            around.ticker());
    this.logIns =
        new LogIns(
            known,
            hashing.atOnce(),
            hashing.rounds(),
            hashing.threads(),
            around.random(),
            around.ticker());
    this.hashing = hashing;
    this.around = around;
  }

  @Override
  public Optional<Found> find(String login) {
    return looked(() -> known.find(login));
  }

  @Override
  public Optional<Found> latest(String login) {
    return looked(() -> known.latest(login));
  }

  @Override
  public Optional<Found> check(String login, String key) {
    return looked(() -> logIns.check(login, key));
  }

  /// Whether a user logs in with this key, or would if enabled. Such questions take turns, so that
  /// many at once neither fail nor keep log-ins waiting.
  public boolean hasKey(String login, String key) {
    return Failure.ifInterrupted(() -> inTurn(login, () -> check(login, key).isPresent()));
  }

  @Override
  public List<String> firstTwoAccounts() {
    return Failure.ifInterrupted(() -> accounts.find(ACCOUNTS)).orElse(List.of());
  }

  /// Also true for an entry that is lost or cannot be read.
  public boolean mayHave(String login) throws InterruptedException {
    try {
      return read(login).isPresent();
    } catch (Failure unreadable) {
      return true;
    }
  }

  /// Returns when all proxies know that a user has come or gone.
  private void announce(String login) throws InterruptedException {
    accounts.forget(ACCOUNTS);
    known.forgetEverywhere(List.of(login, ACCOUNTS));
  }

  @Override
  public boolean hasAccount(String account) {
    return !account.isEmpty() && !firstPage(account, 1).found().isEmpty();
  }

  @Override
  public boolean mayHaveGroup(String group) {
    SmallObjects.Page<Opened> page = firstPage("", MOST_SEARCHED);
    return page.last().isPresent()
        || page.found().stream().anyMatch(found -> found.user().groups().contains(group));
  }

  /// Whether a user of the account is in the group, for which the name of the account or of a user
  /// can stand. Also true if there are too many users to find out.
  public boolean mayHaveMember(String account, String group) {
    if (group.equals(account)) {
      return hasAccount(account);
    }
    SmallObjects.Page<Opened> page = firstPage(account, MOST_SEARCHED);
    return page.last().isPresent()
        || page.found().stream()
            .map(Opened::user)
            .anyMatch(user -> user.login().equals(group) || user.groups().contains(group));
  }

  private SmallObjects.Page<Opened> firstPage(String account, int limit) {
    return Failure.ifInterrupted(() -> store.list(account, "", limit));
  }

  /// A user whom no sealing key opens is as good as unknown.
  private static Optional<Found> looked(Failure.Blocking<Optional<Opened>> lookup) {
    return Failure.ifInterrupted(lookup)
        .flatMap(entry -> entry.key().map(key -> found(entry.user(), key)));
  }

  private static Found found(StoredUser user, KeyHash key) {
    return new Found(
        user.login(), user.groups(), key.salt(), user.disabled(), user.hasKeyFromOwner());
  }

  /// A user with a new key.
  ///
  /// @param key the key if it was made here; never shown again
  public record Made(StoredUser user, Optional<String> key) {
    /// Leaves out the key.
    @Override
    public String toString() {
      return user.toString();
    }
  }

  /// Refuses names that no user or group can have, and users who exist.
  public void mustBeNew(String login, List<String> groups) throws InterruptedException {
    checked(login, groups);
    if (store.find(login).isPresent()) {
      throw exists(login);
    }
  }

  private static ApiException exists(String login) {
    return new ApiException(ApiCode.ALREADY_EXISTS, "There is a user " + login + " already.");
  }

  public void mustHaveRoom(String account) throws InterruptedException {
    if (store.logins(account, MAX_OF_ACCOUNT).size() >= MAX_OF_ACCOUNT) {
      throw new ApiException(
          ApiCode.LIMIT_EXCEEDED,
          "The account has " + MAX_OF_ACCOUNT + " users: remove one, or ask an operator.");
    }
  }

  /// The first [#MAX_OF_ACCOUNT] users of an account, mostly from the cache.
  public List<Found> ofAccount(String account) throws InterruptedException {
    return FewAtOnce.found(store.logins(account, MAX_OF_ACCOUNT), 16, this::find);
  }

  /// A new log-in key.
  ///
  /// @param given empty to make one
  /// @param isFromOwner see [StoredUser#hasKeyFromOwner]
  public record Password(Optional<String> given, boolean isFromOwner) {
    @Override
    public String toString() {
      return "(hidden)";
    }
  }

  /// Adds a user, unless somebody else is faster.
  public Made add(String login, List<String> groups, Password password, boolean disabled)
      throws InterruptedException {
    StoredUser user =
        checked(login, groups).withDisabled(disabled).withKeyOf(now(), password.isFromOwner);
    String key = password.given.map(StoredUsers::checkedKey).orElseGet(this::newKey);
    if (!store.add(user, hash(login, key))) {
      throw exists(login);
    }
    announce(login);
    return new Made(user, password.given.isEmpty() ? Optional.of(key) : Optional.empty());
  }

  private StoredUser checked(String login, List<String> groups) {
    try {
      return new StoredUser(login, groups, now(), now());
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  private Instant now() {
    return around.clock().instant().truncatedTo(ChronoUnit.SECONDS);
  }

  /// Refuses keys that can be guessed at once, and those that no header can carry.
  public static String checkedKey(String key) {
    if (key.length() < MIN_KEY
        || key.length() > MAX_KEY
        || !key.equals(key.strip())
        || key.chars().anyMatch(Character::isISOControl)) {
      throw ApiException.badRequest(
          "A key must have %d to %d characters, without line breaks, and no space at either end."
              .formatted(MIN_KEY, MAX_KEY));
    }
    return key;
  }

  public String newKey() {
    return Secrets.next(around.random());
  }

  /// Tenants cause this work, so it gets one processor, and none of the requests' threads.
  private KeyHash hash(String login, String key) throws InterruptedException {
    return inTurn(
        login,
        () ->
            CompletableFuture.supplyAsync(
                    () -> KeyHash.of(key, hashing.rounds(), around.random()), hashing.threads())
                .join());
  }

  private <T> T inTurn(String login, Supplier<T> work) throws InterruptedException {
    SharedPlaces.Place place =
        hashTurn
            .take(OwnUsers.tenantOf(login), PATIENCE)
            .orElseThrow(() -> Failure.unavailable("too many passwords are being hashed"));
    try (place) {
      return work.get();
    }
  }

  /// A user as operators see it.
  ///
  /// @param isValid false if somebody has changed the entry on a disk, or if it was sealed with a
  ///     key that this proxy does not have: then the user cannot log in
  public record Listed(StoredUser user, boolean isValid) {}

  /// A page of a list.
  ///
  /// @param next the position of the next page; empty at the end
  public record Page(List<Listed> users, Optional<String> next) {}

  /// @param whose `account:user`, an account, or nothing for all users
  /// @param after the position from the previous page; empty for the first
  public Page list(String whose, String after, int limit) throws InterruptedException {
    if (whose.contains(":")) {
      return new Page(read(whose).stream().toList(), Optional.empty());
    }
    SmallObjects.Page<Opened> page = store.list(whose, after, limit);
    return new Page(page.found().stream().map(StoredUsers::listed).toList(), page.last());
  }

  private static Listed listed(Opened found) {
    return new Listed(found.user(), found.key().isPresent());
  }

  /// The newest state of a user.
  public Optional<Listed> read(String login) throws InterruptedException {
    return store.find(login).map(StoredUsers::listed);
  }

  /// Replaces the groups of a user.
  public StoredUser changeGroups(String login, Function<StoredUser, List<String>> groups)
      throws InterruptedException {
    return change(
        login,
        found ->
            new Opened(
                found.user().withGroups(checked(login, groups.apply(found.user())).groups()),
                found.key()));
  }

  /// Disables or enables a user, and returns when all proxies follow.
  ///
  /// @param check throws to refuse the change of the user as found
  public StoredUser setDisabled(String login, boolean disabled, Consumer<StoredUser> check)
      throws InterruptedException {
    return change(
        login,
        found -> {
          check.accept(found.user());
          return new Opened(found.user().withDisabled(disabled), found.key());
        });
  }

  /// Gives a user a new key. Tokens and sessions with the old one end.
  ///
  /// @param check throws to refuse the change of the user as found
  public Made changeKey(String login, Password password, Consumer<StoredUser> check)
      throws InterruptedException {
    String key = password.given.map(StoredUsers::checkedKey).orElseGet(this::newKey);
    KeyHash hash = hash(login, key);
    StoredUser changed =
        change(
            login,
            found -> {
              check.accept(found.user());
              return new Opened(
                  found.user().withKeyOf(now(), password.isFromOwner), Optional.of(hash));
            });
    return new Made(changed, password.given.isEmpty() ? Optional.of(key) : Optional.empty());
  }

  /// Replaces the key that a user has just shown, unless an operator has changed or disabled the
  /// user since.
  public void changeOwnKey(Found shown, String key) throws InterruptedException {
    KeyHash hash = hash(shown.login(), checkedKey(key));
    change(
        shown.login(),
        entry -> {
          if (entry.user().disabled() || !entry.key().orElseThrow().salt().equals(shown.mark())) {
            throw new Failure(Failure.Plain.CONDITION);
          }
          return new Opened(
              entry.user().withKeyOf(now(), entry.user().hasKeyFromOwner()), Optional.of(hash));
        });
  }

  private StoredUser change(String login, UnaryOperator<Opened> change)
      throws InterruptedException {
    try {
      return store
          .change(login, found -> change.apply(unchanged(found)))
          .orElseThrow(() -> unknown(login));
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.CONDITION) {
        throw new ApiException(
            409, "Somebody else has changed " + login + " just now: look again.");
      }
      throw failure;
    } finally {
      known.forgetEverywhere(List.of(login));
    }
  }

  /// Refuses a user whose entry does not open. If somebody changed the groups on a disk, sealing
  /// the entry again would make them valid.
  private static Opened unchanged(Opened found) {
    if (found.key().isEmpty()) {
      throw new ApiException(
          409,
          found.user().login()
              + " was changed on a disk, or sealed with a key that is not in cluster.toml:"
              + " remove the user, and create it again.");
    }
    return found;
  }

  public static ApiException unknown(String login) {
    return new ApiException(ApiCode.NO_SUCH_USER, "The cluster stores no user " + login + ".");
  }

  /// Removes a user, and returns when no proxy knows the user any more.
  ///
  /// @return false if there was no such user
  public boolean remove(String login) throws InterruptedException {
    try {
      return store.remove(login);
    } finally {
      announce(login);
    }
  }
}
