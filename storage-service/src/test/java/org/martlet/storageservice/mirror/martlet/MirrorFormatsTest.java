package org.martlet.storageservice.mirror.martlet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.ManualClock;

/// What this release stores and sends, a later one must read.
class MirrorFormatsTest {
  private final ManualClock clock = new ManualClock();
  private final MemorySite source = new MemorySite('a', clock);
  private final MemorySite target = new MemorySite('b', clock);

  @Test
  void settingsNotesAndMessagesKeepTheirForm() throws Exception {
    source.mirrorTo(target, Option.values());
    source.mirror = source.mirror.withProgress(2, true, Timestamp.ofTicks(5));
    source.locks = true;
    VersionId version = source.put("X-Object-Meta-A", "b");
    source.retain(version, 1);
    source.delete();
    source.send(version);
    ObjectHead replica = target.name.head(version);
    var inflow = new Inflow(source.mirror.targetId(), source.mirror.id(), source.mirror.begun());
    Headers written =
        MirrorSettings.state(source.mirror)
            .addAll(MirrorSettings.progress(source.mirror))
            .set(inflow.name(), inflow.text())
            .set("note", source.name.head(version).register(Register.SENT_0))
            .set("replica", replica.attributes().get(Attributes.REPLICA))
            .set("origin", replica.register(Register.RETENTION_ORIGIN))
            .set("message", Json.text(source.message(source.asked.getFirst())))
            .set("receipt", Json.text(Receipt.CHANGED));

    Headers golden = new Headers();
    Resources.readLines(Resources.getResource("golden/mirror.txt"), UTF_8).stream()
        .map(line -> line.split(": ", 2))
        .forEach(field -> golden.set(field[0], field[1]));
    written.forEach((name, value) -> assertThat(value).isEqualTo(golden.get(name)));
    assertThat(MirrorSettings.read(golden::get)).containsExactly(source.mirror);
    assertThat(Inflow.in(golden)).containsExactly(inflow);
  }

  @Test
  void whatAnEarlierRoundStoresLateDoesNotCount() {
    source.mirrorTo(target);
    Mirror resynced = source.mirror.withProgress(1, false, Timestamp.ZERO);
    Headers settings =
        MirrorSettings.order(resynced)
            .addAll(MirrorSettings.state(resynced))
            .addAll(MirrorSettings.progress(resynced.withProgress(0, false, Timestamp.ofTicks(5))));
    assertThat(MirrorSettings.read(settings::get)).containsExactly(resynced);
  }
}
