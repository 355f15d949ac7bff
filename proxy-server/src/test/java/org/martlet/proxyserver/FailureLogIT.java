package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.Md5;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.FailureLog;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.swift.Failures;
import org.martlet.storageservice.container.Failure;
import org.slf4j.LoggerFactory;

class FailureLogIT {
  private final Logger logger = (Logger) LoggerFactory.getLogger(FailureLog.LOGGER);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void listen() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  private List<String> lines(String with) {
    return log.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains(with))
        .toList();
  }

  private String lineOf(HttpResponse<String> response) {
    assertThat(response.headers().map() + response.body()).doesNotContain("127.0.", "Drive");
    List<String> lines = lines(response.headers().firstValue("X-Trans-Id").orElseThrow());
    assertThat(lines).as(response.body()).hasSize(1);
    return lines.getFirst();
  }

  @Test
  void everyApiNamesTheDevicesThatAreAway() throws Exception {
    try (ProxyFixture proxy = new ProxyFixture("")) {
      String[] token = {"X-Auth-Token", proxy.token("test:tester", "testing")};
      int port = proxy.openForConsole();
      proxy.stop(1);
      proxy.stop(2);

      for (String target : List.of("/v1/AUTH_test/one/o", "/s3/AUTH_test/two/o", "/api/v1/keys")) {
        assertThat(lineOf(proxy.askAt(port, "GET", target, "", token)))
            .contains(target + " with 503", "UNAVAILABLE: ", "/d1", "/d2")
            .doesNotContain(token[1]);
      }
    }
  }

  @Test
  void aServerErrorNeedsAReason() {
    assertThatThrownBy(() -> new ApiException(503)).hasMessageContaining("needs a reason");
    assertThatThrownBy(() -> new S3Exception(ErrorCode.SLOW_DOWN))
        .hasMessageContaining("needs a reason");
    assertThat(Failure.Plain.values())
        .allMatch(plain -> Failures.answer(new Failure(plain)).status() < 500);
  }

  @Test
  void deleteObjectsHasOneLine() throws Exception {
    try (ProxyFixture proxy = new ProxyFixture("")) {
      String token = proxy.token("test:tester", "testing");
      proxy.ask("PUT", "/v1/AUTH_test/bucket", "", "X-Auth-Token", token);
      proxy.storage.forEach(fake -> fake.refusesDeletions = true);
      String keys = "<Delete><Object><Key>a</Key></Object><Object><Key>b</Key></Object></Delete>";
      String md5 =
          Base64.getEncoder()
              .encodeToString(
                  HexFormat.of().parseHex(Md5.hex(keys.getBytes(StandardCharsets.UTF_8))));

      var response =
          proxy.askAt(
              proxy.openForConsole(),
              "POST",
              "/s3/AUTH_test/bucket?delete",
              keys,
              "X-Auth-Token",
              token,
              "Content-MD5",
              md5);

      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(lineOf(response))
          .contains("answered a part of POST", "DELETE: 503 (Drive is?busy)");
    }
  }
}
