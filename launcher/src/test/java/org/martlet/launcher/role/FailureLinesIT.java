package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.proxyserver.front.FailureLog;
import org.slf4j.LoggerFactory;

/// Two of the three primaries of the policy `silver` are not there.
@Isolated
@Tag("operations")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailureLinesIT extends NodeCase {
  private final Logger logger = (Logger) LoggerFactory.getLogger(FailureLog.LOGGER);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  FailureLinesIT() {
    super("");
  }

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

  @Override
  void adapt() throws Exception {
    writeRing("object-1", 1, 4, 0, 2, 3);
    configure("objects =", "#objects =");
  }

  private void configure(String old, String text) throws IOException {
    Path file = root.resolve("proxy-server.toml");
    Files.writeString(file, Files.readString(file).replace(old, text));
  }

  /// Scope keys lie in the policy with the most replicas.
  @Test
  @Order(Integer.MAX_VALUE)
  void theDevicesOfAScopeKeyAreNamed() throws Exception {
    stopServers();
    configure("#objects =", "objects =");
    startServers();
    listen(); // a start resets the loggers

    assertThat(lineOf(request("PUT", "/v1/AUTH_test/here/sealed", BODY)))
        .contains("encryption key", "majority", "meanwhile: ", "Drive d2 is not here");
  }

  @BeforeEach
  void createContainers() {
    send("PUT", "/AUTH_test/away", "", "X-Storage-Policy", "silver");
    send("PUT", "/AUTH_test/here", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "PUT", "POST", "DELETE"})
  void theLineHasTheStepAndTheReasonOfEachDevice(String method) {
    assertThat(lineOf(request(method, "/v1/AUTH_test/away/o%0A?token=secret", "")))
        .startsWith("answered " + method + " /v1/AUTH_test/away/o%0A?token=... with 503: ")
        .contains(
            "the object", "/d0 ", ": 507 (Drive d2 is not here)", ": 507 (Drive d3 is not here)");
  }

  @Test
  void aBulkDeleteHasOneLine() {
    var response = request("POST", "/v1/AUTH_test?bulk-delete", "away/a\naway/b\n");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(lineOf(response)).contains("answered a part of POST", "Drive d2 is not here");
  }

  @Test
  void aBodyThatBreaksOffHasOneLine() {
    send("PUT", "/AUTH_test/here/1", BODY);
    send("PUT", "/AUTH_test/here/2", BODY);
    send(
        "PUT",
        "/AUTH_test/here/broken?multipart-manifest=put",
        "[{\"path\":\"here/1\"},{\"path\":\"here/2\"}]");
    send("DELETE", "/AUTH_test/here/2", "");

    assertThatThrownBy(() -> get("/AUTH_test/here/broken")).hasCauseInstanceOf(IOException.class);

    assertThat(lines("here/broken"))
        .singleElement()
        .asString()
        .contains("broke off GET", "GET: 404");
  }

  @Test
  void aMistakeOfTheClientHasNone() {
    assertThat(request("GET", "/v1/AUTH_test/here/none", "").statusCode()).isEqualTo(404);
    assertThat(lines("here/none")).isEmpty();
  }
}
