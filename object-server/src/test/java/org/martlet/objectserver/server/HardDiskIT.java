package org.martlet.objectserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.budget.Priority;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.objectserver.server.device.PooledBuffers;

/// Where an object server puts the bodies that a proxy passes on.
class HardDiskIT {
  private static final int MIB = 1 << 20;

  @TempDir Path root;
  private ObjectNode node;
  private String path = "/a/c/o";

  @BeforeEach
  void start() throws IOException {
    node = new ObjectNode(root);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void restart(DiskKind kind, int inlineKib, long freeGib) throws IOException {
    node.stop();
    node.kind = kind;
    node.inlineLimit = inlineKib << 10;
    node.faults.showSpace(root.resolve("sda"), new DiskSpace(freeGib << 30, 100L << 30));
    node.start();
  }

  private int put(byte[] bytes, long announced, String... more) throws Exception {
    Body pieces = Bodies.sliced(bytes, () -> {});
    Headers headers =
        Headers.of(more)
            .set("X-Timestamp", "1700000001.00000")
            .set("Content-Type", "text/plain")
            .set(BackendHeaders.LENGTH_HINT, announced);
    return node.send("PUT", path, Bodies.pulling(-1, pieces::next, pieces::close), headers)
        .status();
  }

  /// Stores a body, reads it back, and counts the files of blobs.
  private long filesFor(int size, long announced, String... headers) throws Exception {
    byte[] bytes = new byte[size];
    new Random(1).nextBytes(bytes);
    int free = node.longBodies.free().availablePermits();
    assertThat(put(bytes, announced, headers)).isEqualTo(201);
    assertThat(node.longBodies.free().availablePermits()).isEqualTo(free);
    assertThat(node.send("GET", path).body()).isEqualTo(bytes);
    assertThat(node.send("GET", path, "Range", "bytes=70000-70009").body())
        .isEqualTo(Arrays.copyOfRange(bytes, 70_000, 70_010));
    try (Stream<Path> all = Files.walk(root.resolve("sda/blobs"))) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HDD, 256, 50, 262145, 0",
    "HDD, 256, 50, 4194304, 0",
    "HDD, 256, 50, 4194305, 1",
    "SSD, 256, 50, 262145, 1",
    "HDD, 512, 50, 524289, 1",
    "HDD, 256, 1, 262145, 1"
  })
  void kindSettingSpaceAndSizeDecide(DiskKind kind, int inlineKib, int freeGib, int size, int files)
      throws Exception {
    restart(kind, inlineKib, freeGib);
    assertThat(filesFor(size, size)).isEqualTo(files);
  }

  @Test
  void backgroundWorkUsesTheVolumeToo() throws Exception {
    restart(DiskKind.HDD, 256, 50);
    assertThat(filesFor(MIB, MIB, BackendHeaders.PRIORITY, "service")).isZero();
  }

  @Test
  void aPartOfAMultipartUploadBecomesAFile() throws Exception {
    restart(DiskKind.HDD, 256, 50);
    path = "/.uploads_a/c~parts-0/id/bytes/1/1";
    assertThat(filesFor(MIB, MIB)).isEqualTo(1);
  }

  @Test
  void withoutMemoryABodyBecomesAFile() throws Exception {
    restart(DiskKind.HDD, 256, 50);
    node.longBodies.free().drainPermits();
    assertThat(filesFor(MIB, MIB)).isEqualTo(1);
  }

  @Test
  void soDoesOneThatIsLongerThanAnnounced() throws Exception {
    restart(DiskKind.HDD, 256, 50);
    assertThat(filesFor(5 * MIB, MIB)).isEqualTo(1);
  }

  @Test
  void aRefusedBodyFreesItsMemory() throws Exception {
    restart(DiskKind.HDD, 256, 50);
    int free = node.longBodies.free().availablePermits();
    assertThat(put(new byte[MIB], MIB, "Etag", "0".repeat(32))).isEqualTo(422);
    assertThat(node.longBodies.free().availablePermits()).isEqualTo(free);
    assertThat(((PooledBuffers) node.longBodies.buffers()).pool().outstanding()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"CLIENT, 2", "REPAIR, 4"})
  void onlyClientsReadAhead(Priority priority, int seeks) throws Exception {
    restart(DiskKind.HDD, 256, 50);
    put(new byte[6 * MIB], 6 * MIB);
    Headers headers = new Headers();
    priority.mark(headers);
    node.faults.reads().clear();
    assertThat(node.send("GET", path, Body.empty(), headers).body()).hasSize(6 * MIB);
    assertThat(node.faults.reads().seeks()).isEqualTo(seeks);
  }
}
