package org.martlet.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;

/// What a machine with 24 disks and 8+3 does in a minute without clients.
@Tag("scale")
class IdleMachineIT {
  private static final String ADDRESS = "127.0.1.49";
  private static final String SECRET = "a secret of the app";
  private static final Pattern REQUEST =
      Pattern.compile("martlet\\.(?:object|container|account)\\.access [^\"]*\"(\\w+ [^ ?\"]*)");

  /// The index is flushed once after a change, within a minute.
  private static final Duration AFTER_WRITES = Duration.ofSeconds(75);

  @TempDir Path work;
  @TempDir Path traces;

  private MartletProcess serve() {
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    variables.put(
        "MARTLET_CLUSTER__LOG__LEVELS",
        Stream.of("object", "container", "account")
            .map(service -> "\"martlet." + service + ".access = debug\"")
            .toList()
            .toString());
    return MartletProcess.start(
        variables,
        "serve",
        "--address=" + ADDRESS,
        "--port=18149",
        "--console-port=18150",
        "--storage-port=18151",
        "--erasure=8+3",
        work.resolve("d{1...24}").toString());
  }

  @Test
  void itSendsUnder300RequestsAndNeitherWritesNorFlushesADisk() throws Exception {
    try (MartletProcess server = serve()) {
      server.await(Pattern.compile("^  home "));
      String home = work.resolve("d1").toString();
      String martlet = MartletProcess.home().resolve("martlet").toString();
      MartletProcess.Finished votes =
          MartletProcess.run(
              List.of(martlet, "ring", "wait", "--home", home, "--timeout", "110"), null);
      assertThat(votes.exitCode()).as(votes.output()).isZero();
      SwiftClient client = SwiftClient.login("http://" + ADDRESS + ":18149", "main:admin", SECRET);
      client.createContainer("photos");
      for (int i = 0; i < 20; i++) {
        assertThat(client.put("/photos/" + i, new byte[i << 17]).statusCode()).isEqualTo(201);
      }
      Waiting.pause(AFTER_WRITES);

      Map<Path, FileTime> before = files();
      int logged = server.output().length();
      List<String> flushes = flushesDuringAMinute(server);
      String minute = server.output().substring(logged);
      Map<Path, FileTime> after = files();
      Multiset<String> requests =
          REQUEST
              .matcher(minute)
              .results()
              .map(found -> found.group(1).replaceFirst("/d\\d+(/\\d+)?/", "/DISK/"))
              .collect(Collectors.toCollection(TreeMultiset::create));

      System.out.printf("%d requests in a minute: %s%n", requests.size(), requests);
      assertThat(requests.count("POST /devices.roots")).as("passes go on").isGreaterThan(2);
      assertThat(requests).as("%s", requests).hasSizeLessThan(300);
      assertThat(Sets.symmetricDifference(before.entrySet(), after.entrySet()))
          .as("written")
          .isEmpty();
      assertThat(flushes).isEmpty();
    }
  }

  /// A flush wakes a disk also if no file has changed. Without strace, none is seen.
  private List<String> flushesDuringAMinute(MartletProcess server) throws Exception {
    if (!Ext4Image.isInstalled("strace")) {
      Waiting.pause(Duration.ofMinutes(1));
      return List.of();
    }
    Path trace = traces.resolve("flushes");
    Process strace =
        new ProcessBuilder("strace", "-fy", "-e", "trace=/sync", "-p", "" + server.pid())
            .redirectError(trace.toFile())
            .start();
    Waiting.pause(Duration.ofMinutes(1));
    strace.destroy();
    strace.waitFor();
    List<String> lines = Files.readAllLines(trace);
    assertThat(lines).anyMatch(line -> line.contains("attached"));
    return lines.stream().filter(line -> line.contains("sync")).toList();
  }

  /// Directories, too: a file that has come and gone changes their time.
  private Map<Path, FileTime> files() throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    try (Stream<Path> all = Files.walk(work)) {
      for (Path path : all.toList()) {
        times.put(path, Files.getLastModifiedTime(path));
      }
    }
    return times;
  }
}
