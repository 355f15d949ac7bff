package org.martlet.control.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Lenient;
import org.martlet.control.log.LogEvent;
import org.martlet.control.log.LogPage;

class LogSurveyTest {
  private LogSurvey survey = new LogSurvey(true, "");

  private void told(String server, String instance, String events) {
    String json = "{\"instance\": \"%s\", \"events\": [%s]}".formatted(instance, events);
    survey.add(
        server,
        new StorageNodes.Reply<>(
            200, Lenient.read(json.getBytes(UTF_8), LogPage.Recent.class), null));
  }

  private static String event(String time, int count, String message, String txn) {
    return """
        {"time": "%s", "count": %d, "level": "warn", "logger": "a.B", "message": "%s",
         "error": null, "txn": %s}\
        """
        .formatted(time, count, message, txn);
  }

  private List<String> found() {
    return survey.report().events().stream()
        .map(LogSurvey.Event::event)
        .map(LogEvent::message)
        .toList();
  }

  @Test
  void equalOnesOfSeveralServersAreOneWithAllTheirNames() {
    told("n1:6200", "one", event("2026-11-23T10:00:00Z", 2, "d9 is away", "null"));
    told("n2:6200", "two", event("2026-11-23T10:00:09Z", 3, "d9 is away", "null"));
    assertThat(survey.report().events())
        .singleElement()
        .satisfies(
            event -> {
              assertThat(event.count()).isEqualTo(5);
              assertThat(event.time()).hasToString("2026-11-23T10:00:09Z");
              assertThat(event.servers()).containsExactly("n1:6200", "n2:6200");
            });
  }

  @Test
  void aProcessWithSeveralAddressesCountsOnce() {
    told("n1:6200", "one", event("2026-11-23T10:00:00Z", 2, "x", "null"));
    told("n1:6201", "one", event("2026-11-23T10:00:00Z", 2, "x", "null"));
    assertThat(survey.report().events().getFirst().count()).isEqualTo(2);
    assertThat(survey.report().silent()).isEmpty();
  }

  @Test
  void theLatestComeFirstAndATextFindsSome() {
    String both =
        event("2026-11-23T10:00:00Z", 1, "old", "\"tx1-a\"")
            + ","
            + event("2026-11-23T10:00:05Z", 1, "new", "\"tx2-b\"");
    told("n1:6200", "one", both);
    assertThat(found()).containsExactly("new", "old");
    survey = new LogSurvey(true, " TX1-A ");
    told("n1:6200", "one", both);
    assertThat(found()).containsExactly("old");
    survey = new LogSurvey(true, "n1:6200");
    told("n1:6200", "one", both);
    assertThat(found()).hasSize(2);
    survey = new LogSurvey(true, "tx3");
    told("n1:6200", "one", both);
    assertThat(found()).isEmpty();
  }

  @Test
  void nonsenseIsLeftOut() {
    told("n1:6200", "one", "5, null, {}, " + event("yesterday", 1, "x", "null"));
    told("n2:6200", "two", event("2026-11-23T10:00:00Z", -7, "y", "{}"));
    assertThat(found()).containsExactly("y");
    assertThat(survey.report().events().getFirst().count()).isEqualTo(1);
  }

  @Test
  void serversWithoutAReportAreNamedWithTheirFaults() {
    survey.add("n1:6200", new StorageNodes.Reply<>(503, null, "it answers 503: busy"));
    survey.add("n2:6200", new StorageNodes.Reply<>(0, null, "no answer: refused"));
    assertThat(survey.report().silent())
        .containsExactly(
            new LogSurvey.Silent("n1:6200", "it answers 503: busy"),
            new LogSurvey.Silent("n2:6200", "no answer: refused"));
  }
}
