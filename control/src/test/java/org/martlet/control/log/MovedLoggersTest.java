package org.martlet.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

@Isolated
class MovedLoggersTest {
  private static final String PROXY = "org.martlet.proxyserver";
  private static final String KEYS = "org.martlet.storageservice.keystore.KeyCache";

  private final ProcessLog log = ProcessLog.quiet();

  @AfterEach
  void restore() {
    configure(Map.of());
    log.close();
  }

  private void configure(Map<String, LogLevel> levels) {
    LogConfig usual = LogConfig.DEFAULT;
    log.apply(
        new LogConfig(
            LogLevel.WARN,
            levels,
            usual.format(),
            usual.file(),
            usual.storageAccess(),
            usual.repeats()));
  }

  private static boolean isDebug(String logger) {
    return LoggerFactory.getLogger(logger).isDebugEnabled();
  }

  @ParameterizedTest
  @CsvSource({
    "proxyserver, storageservice.object.BodyStore, true",
    "proxyserver, jobs.Worker, true",
    "proxyserver.service.object, storageservice.object.BodyStore, true",
    "proxyserver.service.object, storageservice.large.Manifest, false",
    "proxyserver.s3, storageservice.object.BodyStore, false",
    "proxyserver.serv, storageservice.object.BodyStore, false",
    "launcher, control.cluster.Cluster, true",
    "launcher.cluster.Cluster, control.cluster.Cluster, true",
    "launcher.role, control.cluster.Cluster, false"
  })
  void aNameCoversTheClassesThatWereBelowIt(String name, String logger, boolean isCovered) {
    configure(Map.of("org.martlet." + name, LogLevel.DEBUG));

    assertThat(isDebug("org.martlet." + logger)).isEqualTo(isCovered);
  }

  @Test
  void theCloserNameWinsWhicheverWasSetFirst() {
    configure(Map.of(PROXY + ".service", LogLevel.ERROR));
    log.set(PROXY, Optional.of(LogLevel.DEBUG));
    assertThat(isDebug(KEYS)).isFalse();

    log.set(PROXY + ".service", Optional.empty());
    assertThat(isDebug(KEYS)).isTrue();

    log.set("org.martlet.storageservice", Optional.of(LogLevel.INFO));
    assertThat(isDebug(KEYS)).isFalse();
  }

  @Test
  void onlyTheGivenNameIsListedAndItsRemovalEndsTheLevel() {
    configure(Map.of(PROXY, LogLevel.DEBUG));
    assertThat(log.levels().keySet())
        .filteredOn(name -> name.startsWith("org.martlet"))
        .containsExactly(PROXY);

    log.set(PROXY, Optional.empty());

    assertThat(isDebug(KEYS)).isFalse();
  }
}
