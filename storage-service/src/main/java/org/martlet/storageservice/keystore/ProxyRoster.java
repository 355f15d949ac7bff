package org.martlet.storageservice.keystore;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.json.OrEmpty;
import org.martlet.keymanager.KeyFile;
import org.martlet.keymanager.KeyManagerConfig;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.scope.EncryptionConfig;

/// The proxies that run, with their settings and the master keys that they have. Each renews its
/// own entry, and removes it when it stops. After a crash, it expires.
///
/// - Errors: a `Failure` if too few servers answer; a [KeyProblem].
/// - Threads: any, but one for [#announce] and [#leave]; blocks.
final class ProxyRoster {
  static final Duration LIFE = Duration.ofMinutes(5);

  private static final Duration RENEWAL = Duration.ofMinutes(2);
  private static final String PREFIX = "proxy/";
  private static final int MAX_PROXIES = 10_000;
  private static final String IF_CRASHED =
      " (a proxy that has crashed counts for " + LIFE.toMinutes() + " more minutes)";

  /// Stands for the versions in a manager that is a server: all its clients have the same.
  private static final String ALL = "*";

  /// @param settings see [EncryptionConfig#fingerprint]
  /// @param managers the fingerprints of the master keys in each
  private record Entry(String proxy, String settings, @OrEmpty Map<String, List<String>> managers) {
    boolean canUnwrap(Wrapped wrapped) {
      return managers.getOrDefault(wrapped.master().manager(), List.of()).stream()
          .anyMatch(held -> held.equals(ALL) || wrapped.text().contains(":" + held + ":"));
    }
  }

  private final SmallObjects objects;
  private final EncryptionConfig config;
  private final String name;
  private final InstantSource clock;
  private boolean isAnnounced;
  private Instant due = Instant.MIN;

  /// @param name of this proxy; the same after a restart
  ProxyRoster(SmallObjects objects, EncryptionConfig config, String name, InstantSource clock) {
    this.objects = objects;
    this.config = config;
    this.name = name;
    this.clock = clock;
  }

  /// Stores this proxy's entry if it has changed or is due. Reads key files.
  void announce() throws InterruptedException {
    byte[] entry =
        Documents.bytes(
            new Entry(
                name,
                config.fingerprint(),
                Maps.transformValues(config.managers(), ProxyRoster::heldBy)));
    Instant now = clock.instant();
    // A predecessor on the same port may have removed it.
    if (!Arrays.equals(entry, objects.read(PREFIX + name).orElse(null)) || !now.isBefore(due)) {
      isAnnounced = true;
      objects.write(PREFIX + name, entry, Optional.of(now.plus(LIFE)));
      due = now.plus(RENEWAL);
    }
  }

  /// @return whether there was an entry
  boolean leave() throws InterruptedException {
    return isAnnounced && objects.delete(PREFIX + name);
  }

  private static List<String> heldBy(KeyManagerConfig manager) {
    try {
      return manager instanceof KeyManagerConfig.File file
          ? KeyFile.versions(file.path()).stream().map(KeyFile.Version::fingerprint).toList()
          : List.of(ALL);
    } catch (IOException reportedByTheManager) {
      return List.of();
    }
  }

  void requireAllCanUnwrap(Wrapped wrapped) throws InterruptedException {
    require(
        other -> other.canUnwrap(wrapped),
        "lacks the master key " + wrapped + ": give it the same key managers and key files");
  }

  void requireSameSettings() throws InterruptedException {
    String own = config.fingerprint();
    require(
        other -> other.settings.equals(own),
        "has other settings in [encryption] than " + name + ": make them equal, and restart");
  }

  private void require(Predicate<Entry> rule, String otherwise) throws InterruptedException {
    for (byte[] stored : FewAtOnce.found(objects.list(PREFIX, "", MAX_PROXIES), 8, objects::read)) {
      Entry other = Documents.parse("the entry of a proxy", stored, Entry.class, entry -> entry);
      if (!other.proxy.equals(name) && !rule.test(other)) {
        throw KeyProblem.refused("the proxy " + other.proxy + " " + otherwise + IF_CRASHED);
      }
    }
  }
}
