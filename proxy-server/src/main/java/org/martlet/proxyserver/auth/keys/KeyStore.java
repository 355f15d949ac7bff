package org.martlet.proxyserver.auth.keys;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.auth.keys.KeyDocument.Opened;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.SmallObjects.Page;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.StoredDocument.Snapshot;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores access keys in the cluster. Each has two objects: one named by its id, for checking
/// signatures, and an empty one named by its user, for listing the keys of a user or an account.
///
/// The second is written before the first and deleted after it, so every valid key can be listed.
/// If only the second is left, lists skip it, also if another user has imported that id since.
/// A key that was used has a third object, with the seconds of its creation and of its last use.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
final class KeyStore {
  private static final String BY_ID = "id/";
  private static final String BY_USER = "user/";
  private static final String USED = "used/";
  static final int AT_ONCE = 16;
  private static final Logger LOG = LoggerFactory.getLogger(KeyStore.class);

  private final SmallObjects objects;
  private final KeyDocument document;
  private final RandomGenerator random;

  KeyStore(SmallObjects objects, SealingKeys keys, RandomGenerator random) {
    this.random = random;
    this.objects = objects;
    this.document = new KeyDocument(keys);
  }

  void add(AccessKey key, String secret) throws InterruptedException {
    objects.write(byUser(key), new byte[0], key.expires());
    objects.write(BY_ID + key.id(), document.write(key, secret, random), key.expires());
  }

  /// Stores a key whose id somebody chose.
  ///
  /// @param known the key that the caller has found under that id
  /// @return false if another one is there now
  boolean put(AccessKey key, String secret, Optional<Opened> known) throws InterruptedException {
    Snapshot<Opened> stored = entry(key.id()).snapshot();
    if (!stored.value().equals(known)) {
      return false;
    }
    objects.changeMarks(List.of(key.id()));
    objects.write(byUser(key), new byte[0], key.expires());
    if (stored.replace(new Opened(key, Optional.of(secret)))) {
      return true;
    }
    if (find(key.id()).filter(winner -> !winner.key().user().equals(key.user())).isPresent()) {
      objects.delete(byUser(key));
    }
    return false;
  }

  /// Replaces a key by another state of itself.
  ///
  /// @param known the key that the caller has found, with its secret
  /// @return false if another one is there now, or none
  boolean change(Opened known, AccessKey next) throws InterruptedException {
    Snapshot<Opened> stored = entry(next.id()).snapshot();
    return stored.value().equals(Optional.of(known))
        && stored.replace(new Opened(next, known.secret()));
  }

  /// False if no key with this id was ever imported: [#put] sets the id's mark first.
  boolean mayBeImported(String id) {
    try {
      return !objects.mark(id).isEmpty();
    } catch (Failure unknown) {
      return true;
    }
  }

  Optional<Opened> find(String id) throws InterruptedException {
    return entry(id).read();
  }

  private StoredDocument<Opened> entry(String id) {
    return new StoredDocument<Opened>(
            objects,
            BY_ID + id,
            stored ->
                read(id, stored)
                    .orElseThrow(
                        () -> Failure.unavailable("the stored access key cannot be understood")),
            next -> document.write(next.key(), next.secret().orElseThrow(), random))
        .expiring(next -> next.key().expires());
  }

  /// Reads a stored key. If it is damaged or of a later version, logs that and returns empty.
  private Optional<Opened> read(String id, byte[] stored) {
    try {
      Opened key = document.read(stored);
      if (key.key().id().equals(id)) {
        return Optional.of(key);
      }
      LOG.error("ignored access key {}: it is stored under the name {}", key.key().id(), id);
    } catch (IllegalArgumentException e) {
      LOG.error("the access key {} cannot be read: {}", id, e.getMessage());
    }
    return Optional.empty();
  }

  /// @return false if it was already deleted
  boolean remove(AccessKey key) throws InterruptedException {
    boolean removed = objects.delete(BY_ID + key.id());
    objects.delete(byUser(key));
    objects.delete(USED + key.id());
    return removed;
  }

  void noteUse(AccessKey key, Instant used) throws InterruptedException {
    objects.write(
        USED + key.id(),
        (usePrefix(key) + used.getEpochSecond()).getBytes(US_ASCII),
        key.expires());
    // The key may have been revoked meanwhile.
    if (objects.read(BY_ID + key.id()).isEmpty()) {
      objects.delete(USED + key.id());
    }
  }

  Optional<Instant> lastUse(AccessKey key) throws InterruptedException {
    String prefix = usePrefix(key);
    return objects
        .read(USED + key.id())
        .map(stored -> new String(stored, US_ASCII))
        .filter(text -> text.matches(prefix + "[0-9]{1,12}"))
        .map(text -> Instant.ofEpochSecond(Long.parseLong(text.substring(prefix.length()))));
  }

  /// Tells a key from an earlier one with the same id.
  private static String usePrefix(AccessKey key) {
    return key.created().getEpochSecond() + " ";
  }

  /// How many keys a user has.
  ///
  /// @param max stops counting at this number
  int count(String user, int max) throws InterruptedException {
    return objects.list(ofUser(user), "", max).size();
  }

  /// A page of keys, sorted by user and id.
  ///
  /// @param whose `account:user`, an account for the keys of all its users, or nothing for all
  /// @param after the last name of the previous page; empty for the first
  Page<Opened> list(String whose, String after, int limit) throws InterruptedException {
    Page<Opened> page =
        objects.page(ofUser(whose), after.isEmpty() ? "" : BY_USER + after, limit, this::listedAs);
    return new Page<>(page.found(), page.last().map(name -> name.substring(BY_USER.length())));
  }

  private Optional<Opened> listedAs(String name) throws InterruptedException {
    String id = name.substring(name.lastIndexOf('/') + 1);
    return objects
        .read(BY_ID + id)
        .flatMap(stored -> read(id, stored))
        .filter(found -> byUser(found.key()).equals(name));
  }

  private static String byUser(AccessKey key) {
    return ofUser(key.user()) + key.id();
  }

  /// The prefix of the names for a user's keys, or for an account's.
  private static String ofUser(String whose) {
    if (whose.isEmpty()) {
      return BY_USER;
    }
    int colon = whose.indexOf(':');
    return colon < 0
        ? BY_USER + PercentCoding.encode(whose) + "/"
        : ofUser(whose.substring(0, colon))
            + PercentCoding.encode(whose.substring(colon + 1))
            + "/";
  }
}
