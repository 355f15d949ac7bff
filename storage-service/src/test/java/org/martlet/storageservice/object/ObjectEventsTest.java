package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.event.EventNote;
import org.martlet.common.event.EventRule;
import org.martlet.common.event.EventRules;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.storageservice.container.Origin;

class ObjectEventsTest {
  private static final EventRule CREATED =
      new EventRule("r", "audit", List.of("s3:ObjectCreated:*"), "", "");

  private static String text(Headers version) {
    return new ObjectEvents(new EventRules(List.of(CREATED)), Origin.CLUSTER, "tx", List.of())
        .textOfChoice(ObjectPath.object("a", "c", "o"), version, etag -> etag)
        .orElseThrow();
  }

  private static EventNote.Shown shown(Headers version) {
    return EventNote.parse(text(version)).flatMap(EventNote::shown).orElseThrow();
  }

  @Test
  void aVersionThatIsMadeCurrentIsShownAsClientsSeeIt() {
    Headers version = Headers.of("Content-Length", "5", "ETag", "\"e\"");
    assertThat(shown(version)).isEqualTo(new EventNote.Shown(5, "e", "", Optional.empty()));
    version
        .set(BackendHeaders.OBJECT_VERSION, "0000000007.00000")
        .set(Attributes.SLO_SIZE, 900)
        .set(Attributes.LISTED_ETAG, "e; s3_etag=f-2; slo_etag=f-2");
    assertThat(shown(version))
        .isEqualTo(new EventNote.Shown(900, "f-2", "0000000007.00000", Optional.empty()));
  }

  @Test
  void aVersionThatIsMadeCurrentIsShownWithItsType() {
    Headers version = Headers.of("Content-Length", "5", "Content-Type", "a/\u00c3\u00a4");
    assertThat(text(version)).endsWith("&type=a%2F%C3%A4");
    assertThat(text(version.set("Content-Type", "a/" + "b".repeat(8000)))).doesNotContain("type=");
  }
}
