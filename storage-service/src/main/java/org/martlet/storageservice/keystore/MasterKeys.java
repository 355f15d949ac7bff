package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.json.OrEmpty;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.scope.MasterKeyName;
import org.martlet.storageservice.scope.Scope;

/// Wraps only with master keys that the whole cluster has.
///
/// The first use of a master key stores its *witness*: a constant, wrapped. A proxy that cannot
/// unwrap the witness has another key of that name, and wraps nothing. The witness moves to a new
/// version of the key once all running proxies have that version.
///
/// - Errors: a `Failure` if too few servers answer; a [KeyProblem].
/// - Threads: any; blocks.
record MasterKeys(SmallObjects objects, Managers managers, ProxyRoster roster) {
  private static final String PREFIX = "master/";
  private static final String CONSTANT = "the witness of a master key";
  private static final int ATTEMPTS = 3;
  private static final int PAGE = 1000;

  /// @param isRetired whether a rewrap has begun with settings that do not name the key
  private record Witness(Wrapped wrapped, boolean isRetired) {
    private record Stored(String master, String wrapped, @OrEmpty boolean retired) {}

    static Witness parse(byte[] stored) {
      return Documents.parse(
          "the witness of a master key",
          stored,
          Stored.class,
          fields -> new Witness(Wrapped.of(fields.master, fields.wrapped), fields.retired));
    }

    byte[] bytes() {
      return Documents.bytes(new Stored(wrapped.master().toString(), wrapped.text(), isRetired));
    }

    boolean vouchesFor(Wrapped other) {
      return !isRetired && wrapped.hasVersionOf(other);
    }
  }

  private StoredDocument<Witness> witnessOf(MasterKeyName master) {
    return witness(PREFIX + Documents.nameOf(master.toString()));
  }

  private StoredDocument<Witness> witness(String name) {
    return new StoredDocument<>(objects, name, Witness::parse, Witness::bytes);
  }

  /// Whether anything was ever wrapped.
  boolean areInUse() throws InterruptedException {
    return !objects.list(PREFIX, "", 1).isEmpty();
  }

  /// The key under the newest version of a master key. The caller stores it.
  KeyDocument wrap(KeyDocument key, byte[] secret, MasterKeyName master)
      throws InterruptedException {
    Wrapped witness = advance(key.scope(), master);
    Wrapped wrapped = managers.wrap(key.scope(), master, key.labelled(secret));
    if (!wrapped.hasVersionOf(witness)) {
      throw changed(master);
    }
    return key.with(wrapped);
  }

  /// Call this between storing a new key and using it. A rewrap changes witnesses before it lists
  /// keys: so either it finds the key, or this refuses it.
  void confirm(Wrapped wrapped) throws InterruptedException {
    Optional<Witness> witness = witnessOf(wrapped.master()).lasting().read();
    if (witness.isEmpty() || !witness.get().vouchesFor(wrapped)) {
      throw changed(wrapped.master());
    }
  }

  /// Fails as [#wrap] would, and stores nothing.
  ///
  /// @return a sample of the newest version
  Wrapped probe(MasterKeyName master) throws InterruptedException {
    return sample(Scope.CLUSTER, master, witnessOf(master).read());
  }

  /// Brings the witness to the newest version.
  ///
  /// @return a sample of that version
  Wrapped advance(Scope payer, MasterKeyName master) throws InterruptedException {
    StoredDocument.Change<Witness> toNewest =
        known -> {
          Wrapped sample = sample(payer, master, known);
          boolean isNewest = known.isPresent() && known.get().vouchesFor(sample);
          return isNewest ? Optional.empty() : Optional.of(new Witness(sample, false));
        };
    return witnessOf(master)
        .lasting()
        .update(ATTEMPTS, () -> changed(master), toNewest)
        .orElseThrow()
        .wrapped;
  }

  private Wrapped sample(Scope payer, MasterKeyName master, Optional<Witness> known)
      throws InterruptedException {
    if (known.isPresent()) {
      if (known.get().isRetired) {
        throw KeyProblem.refused(
            "a rewrap has moved the scope keys away from the master key "
                + master
                + ": give this proxy the new [encryption] settings, or run 'martlet encryption rewrap' to go back to this master key");
      }
      managers.unwrap(payer, known.get().wrapped);
    }
    Wrapped sample = managers.wrap(payer, master, CONSTANT.getBytes(UTF_8));
    if (known.isEmpty() || !known.get().vouchesFor(sample)) {
      roster.requireAllCanUnwrap(sample);
    }
    return sample;
  }

  /// From now on, no other master key wraps anything, whatever settings a proxy has.
  void retireAllBut(Set<MasterKeyName> wanted) throws InterruptedException {
    for (List<String> names = objects.list(PREFIX, "", PAGE);
        !names.isEmpty();
        names = objects.list(PREFIX, names.getLast(), PAGE)) {
      FewAtOnce.each(names, 8, name -> retireUnless(wanted, witness(name).lasting().snapshot()));
    }
  }

  private static void retireUnless(
      Set<MasterKeyName> wanted, StoredDocument.Snapshot<Witness> stored)
      throws InterruptedException {
    if (stored.content().isPresent()) {
      Witness known = stored.value().orElseThrow();
      Witness next = new Witness(known.wrapped, !wanted.contains(known.wrapped.master()));
      if (!next.equals(known) && !stored.replace(next)) {
        throw changed(known.wrapped.master());
      }
    }
  }

  private static KeyProblem changed(MasterKeyName master) {
    return KeyProblem.refused("the master key " + master + " has just changed: try again");
  }
}
