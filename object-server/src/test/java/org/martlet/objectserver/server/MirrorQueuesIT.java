package org.martlet.objectserver.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.work.MirrorEntry;
import org.martlet.common.work.MirrorQueues;
import org.martlet.common.work.MirrorQueues.Backlog;
import org.martlet.objectserver.server.ObjectNode.Answer;

/// The queues of mirrors on a real device.
class MirrorQueuesIT {
  private static final QueueId ONE = new QueueId(1);
  private static final QueueId TWO = new QueueId(Long.MAX_VALUE);

  @TempDir private Path root;
  private ObjectNode node;

  @BeforeEach
  void start() throws Exception {
    node = new ObjectNode(root);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Timestamp at(int second) {
    return Timestamp.parse("" + (1_700_000_000 + second));
  }

  private static VersionId version(int second) {
    return new VersionId(at(second));
  }

  private int put(int second, Object queues) throws Exception {
    return node.send(
            "PUT",
            "/a/c/o",
            Body.of(new byte[5]),
            Headers.of("X-Timestamp", "" + at(second), "Content-Type", "text/plain")
                .add("X-Backend-Versioned", "true")
                .add(BackendHeaders.NO_LISTING_UPDATE, "yes")
                .add(BackendHeaders.MIRRORS, "" + queues))
        .status();
  }

  private void change(DeviceCommand command, int second) throws Exception {
    node.send(
        CommandCodec.method(command),
        "/a/c/o",
        Body.empty(),
        CommandCodec.encode(
            command.at(at(second)).withoutListingUpdate().withMirrors(List.of(ONE))));
  }

  private Answer ask(String method, String path, String body) throws Exception {
    return node.exchange(
        method, "/sda" + path, Body.of(body.getBytes(ISO_8859_1)), new Headers(), true);
  }

  private List<Backlog> backlogs() throws Exception {
    return Json.read(ask("GET", MirrorQueues.PATH, "").body(), MirrorQueues.class).queues().stream()
        .sorted(Comparator.comparingLong(one -> one.queue().value()))
        .toList();
  }

  private List<MirrorEntry> entries(QueueId queue) throws Exception {
    List<MirrorEntry> all = new ArrayList<>();
    var page = new MirrorEntry.Page(List.of(), Timestamp.ZERO, true);
    while (page.hasMore()) {
      page =
          Json.read(
              ask("GET", MirrorEntry.PATH + "?limit=3&queue=" + queue + "&after=" + page.last(), "")
                  .body(),
              MirrorEntry.Page.class);
      all.addAll(page.entries());
    }
    return all;
  }

  private MirrorEntry.Copy compare(MirrorEntry.Change change) throws Exception {
    return Json.read(
            ask("POST", MirrorEntry.PATH, Json.text(new MirrorEntry.Question(List.of(change))))
                .body(),
            MirrorEntry.Answer.class)
        .copies()
        .getFirst();
  }

  private void take(String id) throws Exception {
    assertThat(ask("POST", "/replication/queue", id).status()).isEqualTo(204);
  }

  @Test
  void everyKindOfChangeWaitsInOrderAlsoAfterTheIndexIsLost() throws Exception {
    put(1, ONE + "," + TWO);
    put(2, ONE);
    change(new Post(Optional.of(version(1)), new Headers()), 3);
    change(
        new SetRegisters(Optional.of(version(2)), at(2), Map.of(Register.TAGS, "a=b"), false), 4);
    change(new Delete(Versioning.ON), 5);
    change(new MakeCurrent(version(1)), 6);
    for (MirrorEntry entry : entries(ONE)) {
      assertThat(compare(entry.change()))
          .isEqualTo(new MirrorEntry.Copy(Optional.of(entry.change().id()), entry.change().at()));
    }
    change(new DeleteVersion(version(1)), 7);
    change(new DeleteVersion(version(2)), 7);
    assertThat(put(2, ONE)).isEqualTo(409);

    List<MirrorEntry> before = entries(ONE);
    assertThat(before)
        .map(entry -> entry.version().orElse(null))
        .containsExactly(
            version(1),
            version(2),
            version(1),
            version(2),
            version(5),
            null,
            version(1),
            version(2));
    assertThat(ask("GET", "/replication/queue", "").text()).contains("\"entries\":[]");
    MirrorEntry.Change first = before.getFirst().change();
    take(first.id());
    assertThat(compare(new MirrorEntry.Change(first.id(), first.record(), at(9))))
        .isEqualTo(new MirrorEntry.Copy(Optional.empty(), at(7)));
    List<Backlog> figures = backlogs();
    assertThat(figures)
        .hasSize(2)
        .startsWith(
            new Backlog(
                ONE,
                0,
                7,
                5,
                before.get(1).position(),
                before.getLast().position(),
                Optional.empty()));

    for (boolean losesIndex : List.of(false, true)) {
      node.stop();
      if (losesIndex) {
        MoreFiles.deleteRecursively(root.resolve("sda/index"));
      }
      node.start();
      assertThat(entries(ONE)).isEqualTo(before.subList(1, 8));
      assertThat(backlogs()).isEqualTo(figures);
    }
    take(entries(TWO).getFirst().change().id());
    assertThat(backlogs()).hasSize(1);
  }

  @Test
  void aFullQueueGetsAGapMarkThatOnlyALaterReportTakes() throws Exception {
    node.stop();
    node.mirrorEntries = 1;
    node.start();
    put(1, ONE);
    assertThat(put(2, ONE + "," + TWO)).isEqualTo(201);
    String reported = backlogs().getFirst().gap().orElseThrow();
    put(3, ONE);
    take(reported);
    take(entries(ONE).getFirst().change().id());
    node.stop();
    node.start();

    assertThat(entries(ONE)).isEmpty();
    take(backlogs().getFirst().gap().orElseThrow());
    assertThat(backlogs())
        .singleElement()
        .matches(other -> other.entries() == 1 && other.gap().isEmpty());
  }

  @Test
  void aDamagedEntryBecomesAGapMark() throws Exception {
    put(1, ONE);
    try (Stream<Path> volumes = Files.list(root.resolve("sda/volumes"))) {
      for (Path volume : volumes.toList()) {
        int place = Files.readString(volume, ISO_8859_1).indexOf("Clock");
        if (place > 0) {
          try (var file = new RandomAccessFile(volume.toFile(), "rw")) {
            file.seek(place);
            file.write('x');
          }
        }
      }
    }
    assertThat(entries(ONE)).isEmpty();
    // The committer has the quarantine before this.
    put(2, TWO);
    assertThat(backlogs().getFirst().gap()).isPresent();
  }

  @Test
  void nonsenseIsRefused() throws Exception {
    for (String queues :
        List.of("1", "f".repeat(16), "z".repeat(16), ONE + ",", (ONE + ",").repeat(16) + ONE)) {
      assertThat(put(1, queues)).as(queues).isEqualTo(400);
    }
    assertThat(ask("GET", MirrorEntry.PATH + "?queue=7&after=0", "").status()).isEqualTo(400);
    for (String question : List.of("", "{}", "{\"changes\":[{}]}")) {
      assertThat(ask("POST", MirrorEntry.PATH, question).status()).as(question).isEqualTo(400);
    }
    assertThat(backlogs()).isEmpty();
  }
}
