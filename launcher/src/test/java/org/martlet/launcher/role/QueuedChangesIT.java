package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.MirrorBacklogs.Backlog;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.protocol.Register;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.object.Objects.NewObject;

/// Changes by clients and services on three replicas, and the node's own sender.
@Tag("sites")
class QueuedChangesIT extends MirrorCase {
  private static final int QUEUE = 20;

  @Override
  void adapt() throws Exception {
    super.adapt();
    Path objects = root.resolve("object-server.toml");
    Files.writeString(
        objects,
        Files.readString(objects).replace("store = {", "store = { mirror_queue = " + QUEUE + ","));
    Files.writeString(
        root.resolve("replicator.toml"),
        "encryption.from = \"proxy-server.toml\"\n",
        StandardOpenOption.APPEND);
  }

  private void buckets(String name) throws Exception {
    source = create(name);
    target = create(name + "-copy");
    bucket = source;
    destination = service.mirroring().destinations().get(MirrorTarget.Kind.MARTLET);
    acceptRemovals();
  }

  private void begin() throws Exception {
    mirror =
        service
            .mirrors()
            .replace(
                caller(),
                source,
                Set.of(MirrorTarget.Kind.MARTLET),
                Map.of(to("", target), List.of(MirrorRule.forAll(Option.values()))))
            .getFirst();
  }

  private Backlog backlog() {
    return service.storage().mirrorBacklogs().survey().of(mirror);
  }

  /// Without an entry, the queues would be empty before the change has arrived.
  private void assertSent(String name, String version) throws Exception {
    Waiting.await("empty queues", () -> backlog().equals(Backlog.NONE));
    assertThat(compare(name, version)).isEqualTo(Compared.EQUAL);
  }

  private String marks() throws Exception {
    return service.mirrorGaps().marks(mirror);
  }

  private void awaitGap(String before) {
    Waiting.await("the report of a gap", () -> !marks().equals(before));
  }

  @Test
  void everyKindOfChangeArrives() throws Exception {
    buckets("kinds");
    begin();
    String first = put("o", "one");
    assertSent("o", first);
    String coded = put("o", "x".repeat(2 << 20));
    assertSent("o", coded);
    send("POST", source + "/o", "", "X-Object-Meta-Colour", "red");
    assertSent("o", coded);
    assertThat(
            s3(
                    "PUT",
                    "/o?tagging",
                    "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>")
                .statusCode())
        .isEqualTo(200);
    assertSent("o", coded);
    assertThat(look(target, "o", coded).register(Register.TAGS)).isEqualTo("a=b");
    assertThat(s3("PUT", "/o?acl", "", "x-amz-acl", "public-read").statusCode()).isEqualTo(200);
    assertSent("o", coded);
    send("DELETE", source + "/o", "");
    assertSent("o", "");
    send("PUT", source + "/o?version-id=" + first, "");
    assertSent("o", "");
    assertThat(get(target + "/o")).isEqualTo("one");
    send("DELETE", source + "/o?version-id=" + coded, "");
    assertSent("o", coded);
    assertSent("new", put("new", "only", "If-None-Match", "*"));
    assertSameVersions();
  }

  @Test
  void theBacklogCountsChangesOfClientsAndServicesAndEndsWithItsMirror() throws Exception {
    buckets("backlog");
    begin();
    send("DELETE", target, "");
    Instant before = Instant.now();
    put("stays", "12345");
    put("expires", "123", "X-Delete-After", "3");
    Waiting.await("the expirer's entry", () -> backlog().changes() >= 3);
    assertThat(backlog().bytes()).isEqualTo(8);
    assertThat(backlog().oldest().orElseThrow()).isBetween(before, Instant.now());

    String marks = marks();
    for (int i = 0; i < QUEUE; i++) {
      put("o" + i, "");
    }
    awaitGap(marks);
    service.mirrors().remove(caller(), source, mirror);
    Waiting.await("empty queues", () -> backlog().equals(Backlog.NONE));
  }

  @Test
  void anUploadFromBeforeTheMirrorIsAGap() throws Exception {
    buckets("early");
    List<String> marks = new ArrayList<>();
    NewObject slow =
        new NewObject(Headers.of("Content-Type", "a/b"), Optional.empty())
            .withLater(
                () -> {
                  try {
                    begin();
                    marks.add(marks());
                  } catch (Exception e) {
                    throw new AssertionError(e);
                  }
                  return new Headers();
                });
    service.layers().objects().write(caller(), in(source, "o"), slow, Body.of(new byte[1]));
    assertThat(marks()).isNotEqualTo(marks.getFirst());
  }

  @Test
  void devicesThatHaveLostRecordsAreAGap() throws Exception {
    buckets("lost");
    begin();
    String marks = marks();
    closeService();
    stopServers();
    for (String device : List.of("d0", "d1")) {
      LastPass.forgetWhole(new RealDisk(), root.resolve("devices/" + device), "object");
    }
    startServers();
    openService();
    Waiting.await(
        "their votes", () -> service.storage().mirrorBacklogs().survey().wholeSince().size() == 3);
    awaitGap(marks);
  }
}
