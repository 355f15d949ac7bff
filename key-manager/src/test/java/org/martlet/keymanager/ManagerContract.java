package org.martlet.keymanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.runtime.ManualClock;
import org.martlet.keymanager.KeyManagerException.Kind;

/// What every key manager does, and every double of one.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ManagerContract<M extends TestManager> {
  static final byte[] SECRET = "a scope key of 32 bytes, and the name of its scope".getBytes(UTF_8);

  final ManualClock clock = new ManualClock(Instant.now());
  private final List<KeyManager> opened = new ArrayList<>();
  Path files;
  M server;
  KeyManager manager;

  /// No test changes it.
  String key;

  abstract M start() throws Exception;

  @BeforeAll
  void startServer(@TempDir Path directory) throws Exception {
    files = directory;
    server = start();
    manager = KeyManagers.open("corp", config(server.table()), clock);
    key = server.newKey();
  }

  @AfterEach
  void closeClients() {
    opened.forEach(KeyManager::close);
    opened.clear();
  }

  @AfterAll
  void stopServer() {
    Optional.ofNullable(manager).ifPresent(KeyManager::close);
    Optional.ofNullable(server).ifPresent(TestManager::close);
  }

  static KeyManagerConfig config(String table) throws ConfigException {
    return ConfigReader.parse("test", table, KeyManagerConfig::read).config();
  }

  KeyManager open(String table) throws ConfigException {
    opened.add(KeyManagers.open("corp", config(table), clock));
    return opened.getLast();
  }

  /// @return the message
  static String fails(Kind kind, ThrowingCallable call) {
    KeyManagerException failure = catchThrowableOfType(KeyManagerException.class, call);
    assertThat(failure).as("the call's failure").isNotNull();
    assertThat(failure.kind()).as(failure.getMessage()).isEqualTo(kind);
    return failure.getMessage();
  }

  void assertWorks(KeyManager client) throws Exception {
    assertThat(client.unwrap(key, client.wrap(key, SECRET))).isEqualTo(SECRET);
  }

  @Test
  void anotherProxyUnwrapsWhatOneHasWrapped() throws Exception {
    String wrapped = manager.wrap(key, SECRET);
    assertThat(wrapped).matches("[!-~]+").isNotEqualTo(manager.wrap(key, SECRET));
    assertThat(open(server.table()).unwrap(key, wrapped)).isEqualTo(SECRET);
  }

  @Test
  void refusesAnotherKeyAndADamagedText() throws Exception {
    String wrapped = manager.wrap(key, SECRET);
    String other = server.newKey();
    fails(Kind.NO_KEY, () -> manager.unwrap(other, wrapped));
    int at = wrapped.length() - 12;
    String cut = wrapped.substring(0, at);
    String flipped = cut + (wrapped.charAt(at) == 'A' ? 'B' : 'A') + wrapped.substring(at + 1);
    for (String damaged : List.of(flipped, cut, wrapped.replaceFirst("[^:]*$", "AAAA"), "")) {
      fails(Kind.NO_KEY, () -> manager.unwrap(key, damaged));
    }
  }

  @Test
  void aDestroyedKeyIsGoneAtOnceAndIsNotMadeAgain() throws Exception {
    String doomed = server.newKey();
    String wrapped = manager.wrap(doomed, SECRET);
    manager.unwrap(doomed, wrapped);
    server.destroy(doomed);
    fails(Kind.NO_KEY, () -> manager.wrap(doomed, SECRET));
    assertThat(fails(Kind.NO_KEY, () -> manager.unwrap(doomed, wrapped)))
        .startsWith("key manager corp: ")
        .contains(doomed);
  }

  @Test
  void aMistypedNameMakesNoKeyAndReachesNoOther() {
    for (String name : List.of(UUID.randomUUID().toString(), "x/../" + key, key + "?", "")) {
      fails(Kind.NO_KEY, () -> manager.wrap(name, SECRET));
    }
  }
}
