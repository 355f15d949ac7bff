package org.martlet.launcher.serve;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.cluster.NewSecret;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.AccessKeys.Signing;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.proxyserver.auth.keys.KeyGuard;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.storageservice.container.LostFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the first user its access key, and ends the keys of earlier starts, whoever their user
/// was. It takes no limit from a key, enables nothing, and adds no user who exists to a group.
/// Every step can be repeated.
///
/// @param stored finds a key with its secret, which no API shows
record FirstKey(UserApi api, Function<String, Optional<Signing>> stored, String login) {
  private static final Logger LOG = LoggerFactory.getLogger(FirstKey.class);
  private static final List<String> OPERATOR = List.of(".admin", ".reseller_admin");

  /// The descriptions by which these keys are known from those of users.
  private static final String GIVEN = KeyGuard.OF_VARIABLES;

  private static final String RANDOM = "shown at the first start";

  /// Stores the key of the variables, whose secret is also the user's password. So it gains nothing
  /// by being an admin key.
  void give(KeyPair key) throws Refused {
    Optional<Signing> present = stored.apply(key.id());
    Optional<AccessKey> limited = present.map(Signing::key).filter(FirstKey::isLimited);
    if (present.isPresent()) {
      mustBeFree(present.get().key());
    }
    Optional<String> password = Optional.of(key.secret()).filter(any -> limited.isEmpty());
    boolean isNew = addUser(password);
    // The key is stored last. So if it is there, no start has left another one behind, and there is
    // no need to read the keys of all users.
    boolean isStored = present.filter(found -> isAsGiven(found, key)).isPresent();
    endOthers(isStored ? keysOfUsualUsers() : api.keys(""), key.id());
    if (limited.isPresent()) {
      LOG.warn(
          "the access key {} stays disabled or limited, and its secret does not become the password of {}",
          key.id(),
          login);
      if (!present.orElseThrow().secret().equals(key.secret())) {
        endPassword(present.get());
      }
    } else if (!isNew && !api.hasKey(login, key.secret())) {
      api.setKey(login, key.secret());
    }
    Wanted wanted =
        limited
            .map(old -> new Wanted(login, GIVEN, old.expires(), old.readOnly(), old.policy()))
            .orElse(new Wanted(login, GIVEN, Optional.empty(), false).withAdmin(true));
    // The variables are how an operator gets back in, so they also count after a revocation.
    api.importKey(new AccessKeys.Import(key, wanted, true, false, true));
  }

  /// Whether an earlier start has stored this very key, and nobody has limited it.
  boolean isStored(KeyPair key) {
    try {
      return stored
          .apply(key.id())
          .filter(found -> isAsGiven(found, key) && !isLimited(found.key()))
          .isPresent();
    } catch (LostFailure lost) {
      return false;
    }
  }

  /// Makes a random key. An earlier one exists only if its start ended before the key was shown.
  KeyPair make() throws Refused {
    addUser(Optional.empty());
    KeyPair key = api.createKey(login, RANDOM, true);
    endOthers(api.keys(""), key.id());
    api.setKey(login, key.secret());
    return key;
  }

  private boolean isAsGiven(Signing found, KeyPair key) {
    return found.key().user().equals(login)
        && found.key().description().equals(GIVEN)
        && found.secret().equals(key.secret());
  }

  private static boolean isLimited(AccessKey key) {
    return key.disabled() || key.isLimited();
  }

  private static boolean isOfAStart(String description) {
    return description.equals(GIVEN) || description.equals(RANDOM);
  }

  private void mustBeFree(AccessKey key) throws Refused {
    if (!key.user().equals(login) && (!isOfAStart(key.description()) || isLimited(key))) {
      throw new Refused(
          409,
          "the access key %s belongs to %s: choose another %s, or revoke that key"
              .formatted(key.id(), key.user(), FirstUser.ACCESS_KEY));
    }
  }

  /// @param password empty for one that nobody knows
  /// @return false if the user exists
  private boolean addUser(Optional<String> password) throws Refused {
    Optional<User> user = api.users(login).stream().findFirst();
    if (user.isEmpty()) {
      api.createUser(login, OPERATOR, password);
    } else if (user.get().disabled()) {
      LOG.warn("{} stays disabled, and so does its key: martlet users enable {}", login, login);
    } else if (!api.groupsOf(login).orElse(OPERATOR).containsAll(OPERATOR)) {
      LOG.warn("{} keeps its groups, and so is not both an operator and an owner", login);
    }
    return user.isEmpty();
  }

  /// Earlier releases have left keys there.
  private List<KeyInfo> keysOfUsualUsers() throws Refused {
    List<KeyInfo> keys = new ArrayList<>(api.keys(login));
    if (!login.equals(FirstUser.USUAL_LOGIN)) {
      keys.addAll(api.keys(FirstUser.USUAL_LOGIN));
    }
    return keys;
  }

  private void endOthers(List<KeyInfo> keys, String kept) throws Refused {
    for (KeyInfo key : keys) {
      String id = key.accessKeyId();
      String user = key.user();
      if (isOfAStart(key.description()) && !(id.equals(kept) && user.equals(login))) {
        Optional<Signing> found = stored.apply(id);
        if (found.isPresent()) {
          endPassword(found.get());
        }
        api.revoke(id);
        LOG.warn("revoked the access key {} of {}, which {} of {} replaces", id, user, kept, login);
      }
    }
  }

  /// A password that somebody has set since stays.
  private void endPassword(Signing replaced) throws Refused {
    String user = replaced.key().user();
    if (replaced.user().isStored() && api.hasKey(user, replaced.secret())) {
      api.setKey(user, NewSecret.random());
    }
  }
}
