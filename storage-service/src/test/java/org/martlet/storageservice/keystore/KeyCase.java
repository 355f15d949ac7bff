package org.martlet.storageservice.keystore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.ManualClock;
import org.martlet.keymanager.KeyManager;
import org.martlet.keymanager.KeyManagerConfig;
import org.martlet.keymanager.KeyManagerException;
import org.martlet.keymanager.KeyManagers;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.ScopeKey;

/// Proxies that share a store in memory. Each has the managers `one` and `two`, which are key
/// files.
abstract class KeyCase {
  static final String USUAL = "key = 'one/default'\n";
  static final String MOVED = "key = 'two/default'\n";
  static final String ANN_HAS_HER_OWN = "[accounts.ann]\nkey = 'two/default'\n";
  static final String V1 = line(1, "active", 'A');
  static final String V2 = line(2, "active", 'B');
  static final String FOREIGN = line(1, "active", 'C');

  final ManualClock clock = new ManualClock();
  final MemorySmallObjects keys = new MemorySmallObjects();
  final MemorySmallObjects state = new MemorySmallObjects();
  private final Random random = new Random(1);
  private final List<KeyServices> started = new ArrayList<>();

  @TempDir Path files;

  static String line(int version, String use, char material) {
    return "default %d %s %sA=\n".formatted(version, use, String.valueOf(material).repeat(42));
  }

  @AfterEach
  void stop() {
    started.forEach(KeyServices::close);
  }

  static void assertFails(KeyFailure.Reason reason, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(KeyFailure.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  KeyDocument stored(ScopeKey key) {
    return KeyDocument.parse("it", keys.all.get(key.id().text()));
  }

  static Ticker ticker(ManualClock clock) {
    return new Ticker() {
      @Override
      public long read() {
        return clock.getAsLong();
      }
    };
  }

  static final class Manager implements KeyManager {
    final AtomicInteger calls = new AtomicInteger();
    volatile boolean isAway;
    volatile boolean garbles;
    volatile Runnable beforeCall = () -> {};
    private final Path file;
    private final KeyManager real;

    Manager(Path file, String lines) throws IOException {
      this.file = Files.writeString(file, lines);
      this.real = KeyManagers.open("file", new KeyManagerConfig.File(file), InstantSource.system());
    }

    void has(String lines) throws IOException {
      Files.writeString(file, lines);
    }

    private KeyManager called() throws KeyManagerException {
      calls.incrementAndGet();
      beforeCall.run();
      if (isAway) {
        throw new KeyManagerException(KeyManagerException.Kind.UNAVAILABLE, "it is sealed");
      }
      return real;
    }

    @Override
    public String wrap(String key, byte[] secret) throws KeyManagerException, InterruptedException {
      // A witness is shorter, and passes.
      return called()
          .wrap(key, garbles && secret.length > ScopeKey.BYTES ? new byte[secret.length] : secret);
    }

    @Override
    public byte[] unwrap(String key, String wrapped)
        throws KeyManagerException, InterruptedException {
      return called().unwrap(key, wrapped);
    }

    @Override
    public void close() {
      real.close();
    }
  }

  final class Proxy {
    final Manager one;
    final Manager two;
    final KeyServices services;
    final KeyMaintenance operator;

    Proxy(String name, String settings) throws Exception {
      one = new Manager(files.resolve(name + "-one"), V1);
      two = new Manager(files.resolve(name + "-two"), line(1, "active", 'D'));
      String table = "[managers.%s]\ntype = 'file'\npath = '%s'\n";
      String toml = settings + table.formatted("one", one.file) + table.formatted("two", two.file);
      services =
          new KeyServices(
              ConfigReader.parse("test", toml, EncryptionConfig::read).config().orElseThrow(),
              Map.of("one", one, "two", two),
              new KeyServices.Places(keys, keys, state),
              new KeyServices.Environment(
                  name, clock, ticker(clock), random, Runnable::run, new SimpleMeterRegistry()));
      operator = services.maintenance();
      started.add(services);
    }

    ScopeKey write(String account) {
      return write(account, "bucket", Optional.empty());
    }

    ScopeKey write(String account, String bucket, Optional<String> kmsKey) {
      return services.keys().forWriting(ObjectPath.container(account, bucket), kmsKey);
    }

    void reads(ScopeKey key) {
      assertThat(services.keys().forReading(key.id()).subkey("test")).isEqualTo(key.subkey("test"));
    }

    /// Also enters this proxy into the roster.
    List<String> look() throws InterruptedException {
      services.watch().round();
      return services.watch().problems();
    }

    /// @return the problems
    List<String> rewrap() {
      try {
        List<String> problems = new ArrayList<>(operator.beginRewrap());
        operator.rewrap("").forEach(result -> result.problem().ifPresent(problems::add));
        return problems;
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  /// Runs once, just before the next key is stored.
  void beforeNextKey(Runnable rival) {
    keys.beforeReplacing =
        () -> {
          keys.beforeReplacing = () -> {};
          rival.run();
        };
  }
}
