package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.runtime.Waiting.await;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.ObjectServerProcess.Answer;
import tools.jackson.databind.JsonNode;

/// Real file systems that fill up, fail, hang or go read-only under a real object server with two
/// devices: the other one serves, the process lives, and operators are told.
///
/// `-Dprobe.hang=60` for a disk that hangs so many seconds.
@Tag("engine")
class DiskFaultsProbeIT {
  private static final int HANG_SECONDS = Integer.getInteger("probe.hang", 12);
  private static final String STORE = "inline_limit = \"64 KiB\"\nvolume_limit = \"1 MiB\"";
  private static final byte[] SMALL = new byte[4096];
  private static final byte[] LARGE = new byte[300_000];

  @TempDir Path work;
  private int clock;

  @BeforeEach
  void needsLoopDevices() {
    Ext4Image.missing().ifPresent(why -> Assumptions.abort("not run: " + why));
  }

  private Ext4Image image(String name, int mib, String options) throws IOException {
    return Ext4Image.create(
        work.resolve(name + ".img"),
        work.resolve("devices").resolve(name),
        (long) mib << 20,
        options);
  }

  private ObjectServerProcess server(String store) throws IOException {
    ObjectServerProcess server =
        ObjectServerProcess.configure(
            work, work.resolve("devices"), List.of("d1", "d2"), true, store);
    server.initDevices(work.resolve("devices/d1"), work.resolve("devices/d2"));
    return server;
  }

  private String now() {
    clock++;
    return (1_700_000_000 + clock) + ".00000";
  }

  private int put(ObjectServerProcess server, String device, String name, byte[] body)
      throws IOException {
    return server.put("/" + device + "/0/a/c/" + name, now(), body).status();
  }

  private static Answer get(ObjectServerProcess server, String device, String name)
      throws IOException {
    return server.get("/" + device + "/0/a/c/" + name);
  }

  private static boolean isListening(ObjectServerProcess server) {
    try {
      return server.get("/healthcheck").status() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  private static double metric(ObjectServerProcess server, String name, String... tags) {
    try {
      for (String line : server.get("/metrics").text().split("\n")) {
        if (line.startsWith(name + "{") && List.of(tags).stream().allMatch(line::contains)) {
          return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
        }
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    throw new AssertionError("no meter " + name + " " + List.of(tags));
  }

  private static boolean isIn(ObjectServerProcess server, String device, String state) {
    return metric(
            server,
            "martlet_object_device_state",
            "device=\"" + device + "\"",
            "state=\"" + state + "\"")
        == 1;
  }

  @Test
  void aFullDiskTakesNoBodiesUntilDeletesHaveMadeRoom() throws Exception {
    try (Ext4Image full = image("d1", 48, "defaults");
        Ext4Image other = image("d2", 64, "defaults");
        ObjectServerProcess server =
            server(STORE + "\ncompaction_interval = \"100 ms\"\nreserve_percent = 10.0")) {
      assertThat(other.mountPoint()).exists();
      MartletProcess process = server.start();
      List<String> stored = fill(server);
      assertThat(stored).hasSizeGreaterThan(20);
      assertThat(put(server, "d2", "elsewhere", LARGE)).isEqualTo(201);
      for (String name : stored) {
        assertThat(get(server, "d1", name).body()).isEqualTo(bodyOf(name));
      }
      for (String name : stored) {
        Answer deleted =
            server.send("DELETE", "/d1/0/a/c/" + name, new byte[0], "X-Timestamp", now());
        assertThat(deleted.status()).as("%s: %s", name, deleted.text()).isEqualTo(204);
      }
      await("space for bodies of both kinds", () -> storesBoth(server));
      assertThat(isIn(server, "d1", "online")).isTrue();
      assertThat(process.stop()).isZero();
    }
  }

  /// Puts bodies of both kinds from several writers until each has met the end, and then large ones
  /// until one is refused.
  private List<String> fill(ObjectServerProcess server) throws Exception {
    List<String> stored = new ArrayList<>();
    try (ExecutorService writers = Executors.newFixedThreadPool(8)) {
      List<Future<List<String>>> all = new ArrayList<>();
      String timestamp = now();
      for (int w = 0; w < 8; w++) {
        int writer = w;
        all.add(writers.submit(() -> fill(server, writer, timestamp)));
      }
      for (Future<List<String>> each : all) {
        stored.addAll(each.get());
      }
    }
    // The server measures the space once a second, and may then find room that it had counted as
    // used.
    String more = "large-more";
    int status = put(server, "d1", more, bodyOf(more));
    while (status == 201) {
      stored.add(more);
      more += "-more";
      status = put(server, "d1", more, bodyOf(more));
    }
    assertThat(status).isEqualTo(507);
    return stored;
  }

  private static List<String> fill(ObjectServerProcess server, int writer, String timestamp)
      throws IOException {
    List<String> stored = new ArrayList<>();
    int refusals = 0;
    for (int i = 0; refusals < 3; i++) {
      String name = (i % 2 == 0 ? "large-" : "small-") + writer + "-" + i;
      Answer answer = server.put("/d1/0/a/c/" + name, timestamp, bodyOf(name));
      assertThat(answer.status()).as(answer.text()).isIn(201, 507);
      if (answer.status() == 201) {
        stored.add(name);
      } else {
        assertThat(answer.text()).contains("The drive is full");
        refusals++;
      }
    }
    return stored;
  }

  private static byte[] bodyOf(String name) {
    byte[] body = name.startsWith("large") ? LARGE.clone() : SMALL.clone();
    body[0] = (byte) name.hashCode();
    return body;
  }

  private boolean storesBoth(ObjectServerProcess server) {
    try {
      return put(server, "d1", "small", SMALL) == 201 && put(server, "d1", "large", LARGE) == 201;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aFileSystemThatGoesReadOnlyTakesItsDeviceOfflineAndNothingElse() throws Exception {
    try (Ext4Image broken = image("d1", 64, "errors=remount-ro");
        Ext4Image other = image("d2", 64, "defaults");
        ObjectServerProcess server = server(STORE)) {
      assertThat(other.mountPoint()).exists();
      MartletProcess process = server.start();
      assertThat(put(server, "d1", "before", SMALL)).isEqualTo(201);
      Path trigger = Path.of("/sys/fs/ext4", broken.deviceName(), "trigger_fs_error");
      Assumptions.assumeTrue(Files.isWritable(trigger), "not run: no " + trigger);
      Files.writeString(trigger, "1");
      assertThat(put(server, "d1", "after", SMALL)).isEqualTo(507);
      assertThat(put(server, "d1", "after", LARGE)).isEqualTo(507);
      isOfflineAndSaysSo(server, process, "Read-only file system");
      assertThat(put(server, "d2", "elsewhere", SMALL)).isEqualTo(201);
      server.kill();
      broken.unmount();
      broken.mount();
      server.start();
      assertThat(get(server, "d1", "before").body()).isEqualTo(SMALL);
      assertThat(get(server, "d1", "after").status()).isEqualTo(404);
      assertThat(put(server, "d1", "after", LARGE)).as("served again").isEqualTo(201);
    }
  }

  private static void isOfflineAndSaysSo(
      ObjectServerProcess server, MartletProcess process, String why) throws IOException {
    process.await(Pattern.compile("d1 goes offline: .*" + why + ".*dmesg"));
    JsonNode device = server.device("d1");
    assertThat(device.path("state").asString("")).isEqualTo("offline");
    assertThat(device.path("reason").asString("")).contains(why);
    assertThat(isIn(server, "d1", "offline")).isTrue();
    assertThat(isIn(server, "d2", "online")).isTrue();
    assertThat(metric(server, "martlet_object_device_faults_total", "\"d1\"", "\"failed\""))
        .isNotNegative();
    assertThat(get(server, "d1", "before").status()).isEqualTo(507);
    assertThat(server.get("/healthcheck").status()).isEqualTo(200);
  }

  @Test
  void aSyncThatTheKernelFailsIsNotAcknowledged() throws Exception {
    Assumptions.assumeTrue(Ext4Image.isInstalled("strace"), "not run: strace is not installed");
    try (Ext4Image broken = image("d1", 64, "defaults");
        Ext4Image other = image("d2", 64, "defaults");
        ObjectServerProcess server = server(STORE)) {
      assertThat(other.mountPoint()).exists();
      MartletProcess process = server.start();
      assertThat(put(server, "d1", "before", SMALL)).isEqualTo(201);
      assertThat(put(server, "d2", "before", SMALL)).isEqualTo(201);
      try (Injected injected = Injected.into(process, volume(broken), "fdatasync:error=EIO")) {
        injected.awaitAttached();
        Answer refused = server.put("/d1/0/a/c/after", now(), SMALL);
        assertThat(refused.status()).as(refused.text()).isEqualTo(507);
        assertThat(put(server, "d2", "elsewhere", SMALL)).isEqualTo(201);
      }
      isOfflineAndSaysSo(server, process, "Input/output error");
      assertThat(
              metric(
                  server, "martlet_object_device_faults_total", "\"d1\"", "\"sync\"", "\"failed\""))
          .isPositive();
      assertThat(process.stop()).isZero();
      server.start();
      assertThat(get(server, "d1", "before").body()).isEqualTo(SMALL);
      assertThat(put(server, "d1", "again", SMALL)).as("served again").isEqualTo(201);
    }
  }

  private static Path volume(Ext4Image image) throws IOException {
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(image.mountPoint().resolve("volumes"))) {
      return all.iterator().next();
    }
  }

  @Test
  void aDiskThatHangsLeavesTheOtherAtFullSpeed() throws Exception {
    Assumptions.assumeTrue(Ext4Image.isInstalled("fsfreeze"), "not run: no fsfreeze");
    try (Ext4Image hanging = image("d1", 64, "defaults");
        Ext4Image other = image("d2", 512 + 24 * HANG_SECONDS, "defaults");
        ObjectServerProcess server = server(STORE);
        ExecutorService clients = Executors.newCachedThreadPool()) {
      assertThat(other.mountPoint()).exists();
      MartletProcess process = server.start();
      assertThat(put(server, "d1", "before", SMALL)).isEqualTo(201);
      putsPerSecond(server, clients, 3);
      double before = putsPerSecond(server, clients, 3);
      hanging.freeze();
      try {
        List<Future<Integer>> stuck = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
          String name = "stuck" + i;
          byte[] body = i % 2 == 0 ? SMALL : LARGE;
          String timestamp = now();
          stuck.add(
              clients.submit(() -> server.put("/d1/0/a/c/" + name, timestamp, body).status()));
        }
        double during = putsPerSecond(server, clients, HANG_SECONDS);
        System.out.printf(
            "one disk hangs for %d s: the other takes %.0f puts a second, %.0f before: %.2f%n",
            HANG_SECONDS, during, before, during / before);
        // Far from what it is on a quiet machine: what else runs here must not decide.
        assertThat(during).as("puts a second, %s before", before).isGreaterThan(before / 10);
        process.await(Pattern.compile("d1 is hung: .*dmesg"));
        assertThat(isIn(server, "d1", "hung")).isTrue();
        long began = System.nanoTime();
        assertThat(put(server, "d1", "refused", SMALL)).isEqualTo(507);
        assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began)).isLessThan(10);
        hanging.thaw();
        for (Future<Integer> each : stuck) {
          assertThat(each.get(60, TimeUnit.SECONDS)).isIn(201, 503, 507);
        }
      } finally {
        hanging.thaw();
      }
      await("the device serves again", () -> isIn(server, "d1", "online"));
      process.await(Pattern.compile("d1 serves again; it was HUNG"));
      assertThat(put(server, "d1", "after", SMALL)).isEqualTo(201);
      assertThat(get(server, "d1", "before").body()).isEqualTo(SMALL);
    }
  }

  private double putsPerSecond(ObjectServerProcess server, ExecutorService clients, int seconds)
      throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    String timestamp = now();
    List<Future<Integer>> running = new ArrayList<>();
    for (int w = 0; w < 8; w++) {
      String prefix = "/d2/0/a/c/speed-" + w + "-" + timestamp + "-";
      running.add(
          clients.submit(
              () -> {
                int done = 0;
                while (System.nanoTime() < end) {
                  Answer answer = server.put(prefix + done, timestamp, SMALL);
                  assertThat(answer.status()).as(answer.text()).isEqualTo(201);
                  done++;
                }
                return done;
              }));
    }
    int all = 0;
    for (Future<Integer> each : running) {
      all += each.get();
    }
    return (double) all / seconds;
  }

  @Test
  void aDeviceThatAnotherProcessHasOrThatIsForeignIsRefusedWithItsReason() throws Exception {
    Files.createDirectories(work.resolve("devices/d1"));
    Files.createDirectories(work.resolve("devices/d2"));
    Files.createDirectories(work.resolve("devices/d3"));
    try (ObjectServerProcess first =
            ObjectServerProcess.configure(
                work,
                work.resolve("devices"),
                List.of("d1", "d2"),
                false,
                STORE + "\nreserve_percent = 0\nreserve_hard_percent = 0");
        ObjectServerProcess second =
            ObjectServerProcess.configure(
                Files.createDirectories(work.resolve("second")),
                work.resolve("devices"),
                List.of("d1", "d2"),
                false,
                STORE)) {
      first.initDevices(work.resolve("devices/d1"), work.resolve("devices/d2"));
      Path identity = work.resolve("devices/d2/device.json");
      Files.writeString(
          identity, Files.readString(identity).replaceAll("\"format\" : \\d+", "\"format\" : 99"));
      MartletProcess process = first.start();
      process.await(Pattern.compile("device d2 is not served: .* has format 99"));
      assertThat(put(first, "d1", "o", SMALL)).isEqualTo(201);
      // Not until it is ready: it has no device that it could serve, and says so after 30 seconds.
      MartletProcess late = second.launch();
      late.await(Pattern.compile("device d1 is not served: .* is in use by another process"));
      await("the second server answers", () -> isListening(second));
      assertThat(second.device("d1").path("state").asString("")).isEqualTo("refused");
      assertThat(second.device("d1").path("reason").asString("")).contains("another process");
      assertThat(second.device("d2").path("reason").asString("")).contains("format 99");
      assertThat(second.device("d3").path("reason").asString("")).contains("martlet init-device");
      assertThat(isIn(second, "d1", "refused")).isTrue();
      assertThat(put(second, "d1", "o", LARGE)).isEqualTo(507);
      assertThat(get(second, "d1", "o").status()).isEqualTo(507);
      assertThat(get(first, "d1", "o").body()).isEqualTo(SMALL);

      first.kill();
      await("the free device is opened", () -> get(second, "d1", "o").status() == 200);
    }
  }
}
