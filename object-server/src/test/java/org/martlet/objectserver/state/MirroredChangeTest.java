package org.martlet.objectserver.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;

class MirroredChangeTest {
  private static String stored(ObjectRecord record) {
    ByteBuffer envelope = new Envelope(record, BodyLocation.NONE, 0, 0).encode();
    ByteBuffer all = ByteBuffer.allocate(record.key().bytes() + envelope.remaining());
    record.key().write(all);
    return HexFormat.of().formatHex(all.put(envelope).array());
  }

  @Test
  void anEntryAndAGapMarkKeepTheirBytes() throws IOException {
    Timestamp at = Timestamp.parse("1700000000.00000_0000000000010001");
    var change =
        new MirroredChange(
            new QueueId(7),
            ObjectKey.whole(1, RecordName.version(new ObjectHash(2, 3), at)),
            ObjectPath.object("a", "c", "o"),
            at,
            4096);
    ObjectRecord entry = change.record(at.nextTick());
    assertThat(MirroredChange.of(entry)).isEqualTo(change);
    assertThat(List.of(stored(entry), stored(MirroredChange.gap(change.queue(), at.nextTick()))))
        .isEqualTo(
            Resources.readLines(
                Resources.getResource("golden/mirror-entry.txt"), StandardCharsets.UTF_8));
  }
}
