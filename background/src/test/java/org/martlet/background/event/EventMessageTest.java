package org.martlet.background.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventNote;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.json.Golden;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

class EventMessageTest {
  private static String message(String listedEtag, SealedEtags etags) {
    return message("a", listedEtag, etags);
  }

  private static String message(String address, String listedEtag, SealedEtags etags) {
    EventNote note = new EventNote(EventKind.CREATED_BY_PUT, "r", "audit", "u", address, "tx");
    QueuedEvent event =
        new QueuedEvent(
            "id",
            ObjectPath.object("a", "c", "o"),
            0,
            Timestamp.ofTicks(1),
            Optional.of(note),
            Map.of("Size", "5", "Etag", listedEtag));
    return new String(EventMessage.of(event, EventReceiver.Format.AMAZON, etags), UTF_8);
  }

  @Test
  void aSealedEtagIsOpenedOrLeftOut() {
    String row = "sealed:k:own; slo_etag=sealed:k:whole";
    assertThat(message(row, (object, etag) -> Optional.of(object + " " + etag)))
        .isEqualTo(Golden.text("event"));
    SealedEtags keyless = (object, etag) -> Optional.empty();
    assertThat(message(row, keyless)).contains("\"size\":5").doesNotContain("eTag", "sealed");
    assertThat(message("plain", keyless)).contains("\"eTag\":\"plain\"");
  }

  @Test
  void anEventWithoutAClientHasAmazonsAddress() {
    assertThat(message("", "plain", (object, etag) -> Optional.empty()))
        .contains("\"sourceIPAddress\":\"s3.amazonaws.com\"");
  }

  private static String inMiniosFormat(String note, Map<String, String> facts) {
    ObjectPath path = ObjectPath.object("a", "c", "o");
    var event = new QueuedEvent("id", path, 0, Timestamp.ofTicks(1), EventNote.parse(note), facts);
    SealedEtags keyless = (object, etag) -> Optional.empty();
    return new String(EventMessage.of(event, EventReceiver.Format.MINIO, keyless), UTF_8);
  }

  @Test
  void aVersionThatIsMadeCurrentHasItsTypeInMiniosFormat() {
    String note = Golden.roundTrip("event-note-of-choice", String.class);
    assertThat(inMiniosFormat(note, Map.of()))
        .contains("\"contentType\":\"image/png\"", "{\"content-type\":\"image/png\"}");
    assertThat(EventNote.parse(note).orElseThrow().text()).isEqualTo(note);
  }

  @Test
  void aTypeThatWasNotStoredIsNotGuessed() {
    assertThat(inMiniosFormat("event=ObjectCreated:Copy&size=5&etag=e", Map.of()))
        .contains("\"size\":5")
        .doesNotContain("contentType", "content-type");
  }
}
