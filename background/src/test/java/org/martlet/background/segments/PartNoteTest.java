package org.martlet.background.segments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.work.QueuePage;

class PartNoteTest {
  private static final ObjectPath OBJECT = ObjectPath.object("a", "c", "dir/o");
  private static final LedgerMark MARK =
      new LedgerMark("0".repeat(32), 0, UploadNames.parts(ObjectPath.container("a", "c"), 0));

  private static Optional<PartNote> read(String path, Headers attributes) {
    Map<String, String> headers = new HashMap<>();
    attributes.forEach(headers::put);
    return PartNote.of(
        new QueuePage.Entry("id", QueuePage.REPLACED, 2, path, Timestamp.ZERO, headers));
  }

  @Test
  void aNoteNamesItsRecordAndItsLedger() {
    assertThat(read("/a/c/dir/o", MARK.addedTo(new Headers(), OBJECT, 2)))
        .contains(new PartNote("id", new Ledger.Name(OBJECT, 2), Optional.of(MARK)));
  }

  @Test
  void aNoteForSomebodyElseOrWithoutAnObjectIsLeftAlone() {
    Headers marked = MARK.addedTo(new Headers(), OBJECT, 2);
    assertThat(read("/a/c", marked)).isEmpty();
    assertThat(read("/a/c/dir/o", marked.set(Attributes.QUEUE_IF_REPLACED, "other"))).isEmpty();
  }

  @Test
  void aMalformedMarkLeadsToNoParts() {
    Headers marked = MARK.addedTo(new Headers(), OBJECT, 2).set(Attributes.UPLOAD_LEDGER, "x");
    assertThat(read("/a/c/dir/o", marked).orElseThrow().mark()).isEmpty();
  }
}
