package org.martlet.proxyserver.auth.users;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.auth.users.UserDocument.Opened;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores users in the cluster: each is an object `account/user`, percent-encoded.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
final class UserStore {
  static final String CONTAINER = "users";

  private static final Logger LOG = LoggerFactory.getLogger(UserStore.class);

  private final SmallObjects objects;
  private final UserDocument document;
  private final RandomGenerator random;

  /// @param random must not be guessed
  UserStore(SmallObjects objects, SealingKeys keys, RandomGenerator random) {
    this.objects = objects;
    this.document = new UserDocument(keys);
    this.random = random;
  }

  /// @return false if the user exists
  boolean add(StoredUser user, KeyHash key) throws InterruptedException {
    byte[] content = document.write(user, key, random);
    return objects.replace(name(user.login()), Optional.empty(), content, Optional.empty());
  }

  /// The first logins of an account.
  List<String> logins(String account, int limit) throws InterruptedException {
    String prefix = PercentCoding.encode(account) + "/";
    return objects.list(prefix, "", limit).stream()
        .map(name -> account + ":" + PercentCoding.decodeLeniently(name.substring(prefix.length())))
        .toList();
  }

  /// @param login any text
  Optional<Opened> find(String login) throws InterruptedException {
    return StoredUser.isLogin(login) ? entry(login).read() : Optional.empty();
  }

  /// The same for a log-in, which an operator needs when one of two disks has died.
  Optional<Opened> findToLogIn(String login) throws InterruptedException {
    return StoredUser.isLogin(login)
        ? objects.readFromEither(name(login)).map(entry(login).decoder())
        : Optional.empty();
  }

  private StoredDocument<Opened> entry(String login) {
    String name = name(login);
    return new StoredDocument<>(
        objects,
        name,
        stored ->
            read(name, stored)
                .orElseThrow(() -> Failure.unavailable("the stored user cannot be understood")),
        next -> document.write(next.user(), next.key().orElseThrow(), random));
  }

  /// Replaces a user. Fails if somebody else changes or removes the user at the same time.
  ///
  /// @param change makes the new user, with a key
  /// @return the new user; empty if there was none
  Optional<StoredUser> change(String login, UnaryOperator<Opened> change)
      throws InterruptedException {
    if (!StoredUser.isLogin(login)) {
      return Optional.empty();
    }
    return entry(login)
        .update(1, () -> new Failure(Failure.Plain.CONDITION), old -> old.map(change))
        .map(Opened::user);
  }

  /// @return false if there was no such user
  boolean remove(String login) throws InterruptedException {
    return objects.delete(name(login));
  }

  /// A page of users, sorted by account and name.
  ///
  /// @param account empty for all
  /// @param after the last name of the previous page; empty for the first
  SmallObjects.Page<Opened> list(String account, String after, int limit)
      throws InterruptedException {
    String prefix = account.isEmpty() ? "" : PercentCoding.encode(account) + "/";
    return objects.page(
        prefix, after, limit, name -> objects.read(name).flatMap(stored -> read(name, stored)));
  }

  /// The accounts that have users, but no more than two.
  List<String> firstTwoAccounts() throws InterruptedException {
    List<String> accounts = new ArrayList<>();
    String after = "";
    while (accounts.size() < 2) {
      List<String> names = objects.list("", after, 1);
      if (names.isEmpty()) {
        break;
      }
      String account = names.getFirst().split("/", 2)[0];
      accounts.add(PercentCoding.decodeLeniently(account));
      // The character that follows the slash.
      after = account + "0";
    }
    return accounts;
  }

  /// Reads a stored user. If the entry is damaged or of a later version, logs that and returns
  /// empty.
  private Optional<Opened> read(String name, byte[] stored) {
    try {
      Opened user = document.read(stored);
      if (!name(user.user().login()).equals(name)) {
        LOG.error("ignored user {}: the entry is stored under the name {}", user.user(), name);
        return Optional.empty();
      }
      if (user.key().isEmpty()) {
        LOG.error(
            "user {} cannot log in: no sealing key of cluster.toml opens the entry, or somebody has"
                + " changed it",
            name);
      }
      return Optional.of(user);
    } catch (IllegalArgumentException e) {
      LOG.error("the entry of user {} cannot be read: {}", name, e.getMessage());
      return Optional.empty();
    }
  }

  private static String name(String login) {
    int colon = login.indexOf(':');
    return PercentCoding.encode(login.substring(0, colon))
        + "/"
        + PercentCoding.encode(login.substring(colon + 1));
  }
}
