package org.martlet.storageservice.keystore;

import com.google.common.base.Ascii;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.martlet.keymanager.KeyManager;
import org.martlet.keymanager.KeyManagerException;
import org.martlet.storageservice.container.SharedPlaces;
import org.martlet.storageservice.scope.MasterKeyName;
import org.martlet.storageservice.scope.Scope;

/// A process's clients of key managers.
///
/// - Bounds: each manager has its own places for calls, with a share for each account.
/// - Errors: a [KeyProblem].
/// - Threads: any; blocks.
final class Managers implements AutoCloseable {
  private static final int PLACES = 8;
  private static final int PLACES_OF_ACCOUNT = 4;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private record Client(KeyManager manager, SharedPlaces places) {}

  @FunctionalInterface
  private interface Call<T> {
    T at(KeyManager manager) throws KeyManagerException, InterruptedException;
  }

  private final Map<String, Client> clients = new HashMap<>();
  private final KeyMeters meters;

  Managers(Map<String, KeyManager> managers, KeyMeters meters) {
    managers.forEach(
        (name, manager) ->
            clients.put(name, new Client(manager, new SharedPlaces(PLACES, PLACES_OF_ACCOUNT))));
    this.meters = meters;
  }

  /// Returns only what the manager has also unwrapped.
  Wrapped wrap(Scope payer, MasterKeyName master, byte[] secret) throws InterruptedException {
    Wrapped wrapped =
        new Wrapped(master, call(payer, master, manager -> manager.wrap(master.key(), secret)));
    if (!MessageDigest.isEqual(unwrap(payer, wrapped), secret)) {
      throw KeyProblem.refused("the master key " + master + " does not return what it has wrapped");
    }
    return wrapped;
  }

  byte[] unwrap(Scope payer, Wrapped wrapped) throws InterruptedException {
    MasterKeyName master = wrapped.master();
    return call(payer, master, manager -> manager.unwrap(master.key(), wrapped.text()));
  }

  byte[] secretOf(KeyDocument key) throws InterruptedException {
    Wrapped wrapped = key.wrapped().orElseThrow(() -> KeyProblem.lost(key + " is erased"));
    return key.secretIn(unwrap(key.scope(), wrapped));
  }

  private <T> T call(Scope payer, MasterKeyName master, Call<T> call) throws InterruptedException {
    String name = master.manager();
    Client client = clients.get(name);
    if (client == null) {
      throw KeyProblem.refused(
          "the master key " + master + " needs [encryption.managers." + name + "] in this proxy");
    }
    SharedPlaces.Place place =
        client
            .places
            .take(payer.account(), PATIENCE)
            .orElseThrow(() -> KeyProblem.refused("key manager " + name + ": too many calls wait"));
    try (place) {
      T result = call.at(client.manager);
      meters.called("ok");
      return result;
    } catch (KeyManagerException e) {
      meters.called(Ascii.toLowerCase(e.kind().name()));
      String text = String.valueOf(e.getMessage());
      throw e.kind() == KeyManagerException.Kind.NO_KEY
          ? KeyProblem.lost(text)
          : KeyProblem.refused(text);
    }
  }

  @Override
  public void close() {
    clients.values().forEach(client -> client.manager.close());
  }
}
