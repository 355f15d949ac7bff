package org.martlet.proxyserver.s3.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventRule;
import org.martlet.common.event.EventRules;
import org.martlet.proxyserver.s3.error.S3Exception;

class NotificationDocumentTest {
  private static final String QUEUE = "<Queue>arn:martlet:sqs::audit:webhook</Queue>";
  private static final String CREATED = "<Event>s3:ObjectCreated:*</Event>";

  private static EventRules read(String... configurations) {
    StringBuilder document =
        new StringBuilder(
            "<NotificationConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">");
    for (String configuration : configurations) {
      document.append("<QueueConfiguration>").append(configuration).append("</QueueConfiguration>");
    }
    document.append("</NotificationConfiguration>");
    return NotificationDocument.read(
        document.toString().getBytes(StandardCharsets.UTF_8), Set.of("audit"));
  }

  private static String filter(String name, String value) {
    return "<Filter><S3Key><FilterRule><Name>%s</Name><Value>%s</Value></FilterRule></S3Key></Filter>"
        .formatted(name, value);
  }

  @Test
  void whatIsPutIsShown() {
    EventRules rules =
        read(
            "<Id>new</Id>" + QUEUE + CREATED + filter("Prefix", "a&amp;b/"),
            QUEUE + "<Event>s3:ObjectRemoved:Delete</Event>" + filter("suffix", ".jpg"));
    assertThat(rules.all().getFirst())
        .isEqualTo(new EventRule("new", "audit", List.of("s3:ObjectCreated:*"), "a&b/", ""));
    assertThat(rules.all().getLast().id()).as("made up").isNotEmpty();
    byte[] shown = NotificationDocument.write(rules).bytes();
    assertThat(NotificationDocument.read(shown, Set.of("audit"))).isEqualTo(rules);
    assertThat(read().all()).isEmpty();
    assertThat(NotificationDocument.read(new byte[0], Set.of()).all()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<Queue>arn:martlet:sqs::other:webhook</Queue>" + CREATED,
        "<Queue>http://127.0.0.1:1/</Queue>" + CREATED,
        CREATED,
        QUEUE,
        QUEUE + "<Event>s3:Replication:*</Event>",
        QUEUE
            + CREATED
            + "<Filter><S3Key><FilterRule><Name>tag</Name></FilterRule></S3Key></Filter>"
      })
  void whatCannotBeDoneIsRefused(String configuration) {
    assertThatThrownBy(() -> read(configuration)).isInstanceOf(S3Exception.class);
  }

  @Test
  void oneEventHasOneReceiver() {
    assertThatThrownBy(() -> read(QUEUE + CREATED, QUEUE + "<Event>s3:ObjectCreated:Put</Event>"))
        .isInstanceOf(S3Exception.class)
        .hasMessageContaining("overlap");
    assertThatThrownBy(
            () ->
                read(
                    "<Id>a</Id>" + QUEUE + CREATED,
                    "<Id>a</Id>" + QUEUE + "<Event>s3:ObjectRemoved:*</Event>"))
        .isInstanceOf(S3Exception.class);
  }

  @Test
  void noBytesMakeItFailOtherwise() {
    Random random = new Random(19);
    byte[] good = NotificationDocument.write(read(QUEUE + CREATED + filter("prefix", "a"))).bytes();
    for (int i = 0; i < 2_000; i++) {
      byte[] bad = good.clone();
      for (int changes = random.nextInt(4); changes >= 0; changes--) {
        bad[random.nextInt(bad.length)] = (byte) random.nextInt(256);
      }
      try {
        NotificationDocument.read(bad, Set.of("audit"));
      } catch (S3Exception refused) {
        assertThat(refused.code().status()).isIn(400, 501);
      }
    }
  }

  @Test
  void filtersAreEncodedAndComeBackAsWritten() {
    EventRules rules =
        EventRules.parse(read(QUEUE + CREATED + filter("prefix", "y%3D1/é+%2B")).stored());
    assertThat(rules.find(EventKind.CREATED_BY_PUT, "y=1/é +x")).isPresent();
    assertThat(rules.find(EventKind.CREATED_BY_PUT, "y%3D1/é+%2Bx")).isEmpty();
    assertThat(NotificationDocument.write(rules).bytes())
        .asString(StandardCharsets.UTF_8)
        .contains(">y%3D1/é+%2B<");
    assertThatThrownBy(() -> read(QUEUE + CREATED + filter("suffix", "%ff")))
        .hasMessageContaining("URL-encoded");
    assertThatThrownBy(
            () ->
                read(
                    QUEUE + CREATED + filter("suffix", "a="),
                    QUEUE + CREATED + filter("suffix", "%3d")))
        .hasMessageContaining("overlap");
  }

  @Test
  void aRuleOfAnEarlierReleaseSurvivesBeingReadAndPutBack() {
    EventRule now = read(QUEUE + CREATED).all().getFirst();
    EventRule old =
        new EventRule(
            "old", now.receiver(), now.selectors(), "c++/%ff", "", false, Optional.empty());
    byte[] shown = NotificationDocument.write(new EventRules(List.of(old))).bytes();
    EventRules again = NotificationDocument.read(shown, Set.of(now.receiver()));
    assertThat(again.find(EventKind.CREATED_BY_PUT, "c++/%ff.txt")).isPresent();
  }

  @Test
  void aClusterWithoutReceiversSaysWhereToDefineThem() {
    byte[] document = NotificationDocument.write(read(QUEUE + CREATED)).bytes();
    assertThatThrownBy(() -> NotificationDocument.read(document, Set.of()))
        .hasMessageContaining("[[event_receiver]] in cluster.toml");
  }
}
