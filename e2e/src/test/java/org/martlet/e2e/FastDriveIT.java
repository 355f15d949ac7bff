package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/// Indexes and listings on an SSD, at a loopback address that no other test uses.
@Tag("operations")
class FastDriveIT {
  private static final String ADDRESS = "127.0.1.54";
  private static final String URL = "http://" + ADDRESS + ":18054";
  private static final String SECRET = "a secret of the app";
  private static final Pattern READY = Pattern.compile("main:admin has its key and buckets");

  private final Tenant tenant = new Tenant(URL, "main");

  @TempDir Path work;

  private MartletProcess serve(String... options) {
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    variables.put("MARTLET_BUCKETS", "photos");
    List<String> arguments = new ArrayList<>(List.of("serve", "--address", ADDRESS));
    arguments.addAll(List.of("--port=18054", "--console-port=18055", "--storage-port=18056"));
    arguments.addAll(List.of("--home", work.resolve("home").toString()));
    arguments.addAll(List.of(options));
    arguments.add(work.resolve("d{1...3}").toString());
    return MartletProcess.start(variables, arguments.toArray(String[]::new));
  }

  private MartletProcess.Finished run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(MartletProcess.home().resolve("martlet").toString());
    command.addAll(List.of("--home", work.resolve("home").toString()));
    return MartletProcess.run(command, null);
  }

  private void awaitVotes() {
    MartletProcess.Finished waited = run("ring", "wait", "--timeout", "120");
    assertThat(waited.exitCode()).as(waited.output()).isZero();
  }

  private long onDisks(String database) {
    return IntStream.rangeClosed(1, 3)
        .filter(disk -> Files.exists(work.resolve("d" + disk).resolve(database)))
        .count();
  }

  private void put(String name) {
    try (S3Client s3 = tenant.s3("app", SECRET)) {
      s3.putObject(put -> put.bucket("photos").key(name), RequestBody.fromString(name));
    }
  }

  private void has(String... names) throws IOException {
    SwiftClient swift = SwiftClient.login(URL, "main:admin", SECRET);
    assertThat(swift.list("photos")).containsExactly(names);
    for (String name : names) {
      assertThat(swift.get("/photos/" + name).body())
          .asString(StandardCharsets.UTF_8)
          .isEqualTo(name);
    }
    try (S3Client s3 = tenant.s3("app", SECRET)) {
      assertThat(s3.getBucketVersioning(get -> get.bucket("photos")).status())
          .isEqualTo(BucketVersioningStatus.ENABLED);
    }
  }

  private MartletProcess first(String... options) {
    MartletProcess first = serve(options);
    first.await(READY);
    try (S3Client s3 = tenant.s3("app", SECRET)) {
      s3.putBucketVersioning(
          put ->
              put.bucket("photos")
                  .versioningConfiguration(it -> it.status(BucketVersioningStatus.ENABLED)));
    }
    put("cat");
    awaitVotes();
    return first;
  }

  @Test
  void aMachineGetsAnSsdLaterAndLosesNothingWithIt() throws IOException {
    Path ssd = Files.createDirectory(work.resolve("ssd"));
    try (MartletProcess plain = first()) {
      assertThat(plain.stop()).as(plain.output()).isZero();
    }
    try (MartletProcess fast = serve("--fast", ssd.toString())) {
      fast.await(READY);
      has("cat");
      put("dog");
      assertThat(onDisks("index")).isZero();
      assertThat(onDisks("listings")).as("the SSD has one of three replicas").isEqualTo(2);
      fast.kill();
    }

    Files.move(ssd, work.resolve("broken"));
    Files.createDirectory(ssd);
    try (MartletProcess without = serve("--fast", ssd.toString())) {
      without.await(Pattern.compile("fast +\\S+ \\(MISSING"));
      assertThat(without.output()).contains("its fast drive is missing", "disk fast --lost");
      assertThat(ssd).as("it may be the mount point of a drive that is late").isEmptyDirectory();
      assertThat(run("status").output())
          .contains("martlet disk fast --lost")
          .doesNotContain("martlet disk replace");

      assertThat(run("disk", "fast", ssd.toString(), "--lost").output())
          .contains("d3: the index is built again", "the listings are filled again");
      without.await(READY);
      awaitVotes();
      has("cat", "dog");
      assertThat(onDisks("index")).isZero();
      assertThat(without.stop()).as(without.output()).isZero();
    }
  }

  @Test
  void anOldImageOfTheSsdHasNoVoteAndEverythingCanMoveBack() throws IOException {
    Path ssd = Files.createDirectory(work.resolve("ssd"));
    try (MartletProcess refused = serve("--fast", work.resolve("none").toString())) {
      assertThat(refused.exitCode()).isNotZero();
      assertThat(refused.output()).contains("is not a directory");
      assertThat(work.resolve("home")).doesNotExist();
    }
    try (MartletProcess first = first("--fast", ssd.toString())) {
      assertThat(first.stop()).as(first.output()).isZero();
    }
    MartletProcess.run(List.of("cp", "-a", "ssd", "image"), work);
    try (MartletProcess second = serve()) {
      second.await(READY);
      put("dog");
      assertThat(run("disk", "fast", "--lost").output())
          .contains("no index and no listing is missing");
      assertThat(second.stop()).as(second.output()).isZero();
    }
    Files.move(ssd, work.resolve("newer"));
    Files.move(work.resolve("image"), ssd);
    assertThat(run("device-info", work.resolve("d1").toString()).output())
        .doesNotContain("is missing");

    try (MartletProcess back = serve("--no-fast")) {
      back.await(READY);
      assertThat(back.output()).containsOnlyOnce("it has no vote in container data");
      awaitVotes();
      has("cat", "dog");
      assertThat(List.of(onDisks("index"), onDisks("listings"))).containsOnly(3L);
      assertThat(back.stop()).as(back.output()).isZero();
    }
  }
}
