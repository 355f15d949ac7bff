package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `martlet serve`, at a loopback address that no other test uses.
@Tag("operations")
class ServeIT {
  private static final String ADDRESS = "127.0.1.26";
  private static final String URL = "http://" + ADDRESS + ":18026";
  private static final Pattern READY = Pattern.compile("^  home ");

  private final Tenant tenant = new Tenant(URL, "main");

  @TempDir Path work;

  private MartletProcess serve(Map<String, String> variables) {
    return start(variables, "serve");
  }

  private MartletProcess start(Map<String, String> variables, String... command) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(MartletProcess.NO_RESERVE);
    all.putAll(MartletProcess.UNHURRIED);
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--address", ADDRESS));
    arguments.addAll(List.of("--port=18026", "--console-port=18027", "--storage-port=18028"));
    arguments.add(work.resolve("d{1...3}").toString());
    return MartletProcess.start(all, arguments.toArray(String[]::new));
  }

  private static int status(int port, String path) throws IOException {
    String host = ADDRESS + ":" + port;
    String request = "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n";
    return RawHttp.exchange("http://" + host, request.formatted(path, host)).status();
  }

  @Test
  void keysAndDataOutliveTheDiskWithTheHomeAndTheFoundingOfACluster() throws IOException {
    String disk = work.resolve("d2").toString();
    String id;
    String secret;
    try (MartletProcess first = serve(Map.of("MARTLET_BUCKETS", "photos"))) {
      Path file = Path.of(first.await(Pattern.compile("main:admin is in (\\S+)")).group(1));
      Map<String, String> exported = new HashMap<>();
      Pattern.compile("export (\\w+)=(\\S+)")
          .matcher(Files.readString(file))
          .results()
          .forEach(line -> exported.put(line.group(1), line.group(2)));
      id = exported.get("AWS_ACCESS_KEY_ID");
      secret = exported.get("AWS_SECRET_ACCESS_KEY");
      assertThat(first.output()).doesNotContain(secret);
      List<String> screen =
          first.output().lines().takeWhile(line -> !line.contains("main:admin is in")).toList();
      assertThat(screen).hasSizeLessThan(24).anyMatch(line -> line.endsWith("ServerCommand ready"));
      try (S3Client s3 = tenant.s3(id, secret);
          S3Client sample = tenant.s3("test:tester", "testing")) {
        s3.putObject(put -> put.bucket("photos").key("cat"), RequestBody.fromString("miaow"));
        assertThatThrownBy(sample::listBuckets).isInstanceOf(S3Exception.class);
      }
      assertThat(status(18_031, "/ready")).as("the image's health check").isEqualTo(200);
      assertThat(status(18_027, "/")).as("the console").isEqualTo(200);
      // A disk that has no vote yet cannot get one while another is lost.
      assertThat(run("ring", "wait", "--home", disk, "--timeout", "120").exitCode()).isZero();
      assertThat(first.stop()).as(first.output()).isZero();
    }

    Files.move(work.resolve("d1"), work.resolve("lost"));
    Files.createDirectory(work.resolve("d1"));
    Path file = Files.writeString(work.resolve("secret"), "a secret of the app\n");
    Map<String, String> variables =
        Map.of(
            "MARTLET_ACCESS_KEY", "app",
            "MARTLET_SECRET_KEY_FILE", file.toString(),
            "MARTLET_BUCKETS", "photos,logs");
    try (MartletProcess second = serve(variables)) {
      second.await(Pattern.compile("main:admin has its key and buckets"));
      second.await(READY);
      try (S3Client old = tenant.s3(id, secret);
          S3Client app = tenant.s3("app", "a secret of the app")) {
        assertThatThrownBy(old::listBuckets).hasMessageContaining("403");
        assertThat(app.getObjectAsBytes(get -> get.bucket("photos").key("cat")).asUtf8String())
            .isEqualTo("miaow");
        assertThat(app.listBuckets().buckets())
            .extracting(Bucket::name)
            .containsExactly("logs", "photos");
      }
      assertThat(SwiftClient.login(URL, "main:admin", "a secret of the app").list("photos"))
          .containsExactly("cat");
      assertThat(second.output())
          .contains("disk d1 is missing", "martlet disk replace", "user        main:admin")
          .doesNotContain("AWS_SECRET", "first-password", secret, "a secret of the app");
      assertThat(work.resolve("d1")).isEmptyDirectory();
      assertThat(second.stop()).as(second.output()).isZero();
    }

    // Its clients go on with plain HTTP.
    try (MartletProcess third = start(Map.of(), "cluster", "init", "--serve");
        S3Client app = tenant.s3("app", "a secret of the app")) {
      third.await(Pattern.compile("S3, Swift +https://"));
      assertThat(app.getObjectAsBytes(get -> get.bucket("photos").key("cat")).asUtf8String())
          .isEqualTo("miaow");

      // Commands find the home by a disk, and speak TLS.
      assertThat(run("device-info", disk).output()).contains("its server at " + ADDRESS);
      assertThat(run("segments", "--home", disk, "/AUTH_main/photos").output())
          .contains("/d1: /AUTH_main/photos: the response is 507");
      assertThat(third.stop()).as(third.output()).isZero();
    }
    assertThat(run("object-server", "rebuild-index", disk).output())
        .contains("the index was rebuilt");
  }

  @Test
  void theFirstStartSetsUpErasureCodingWhoseFragmentsCanBeCheckedOffline() throws IOException {
    assertThat(refusalOf("2+2")).contains("needs 4 disks");
    try (MartletProcess refused = serve(Map.of("MINIO_ROOT_USER", "app"))) {
      refused.await(Pattern.compile("MINIO_ROOT_USER .* name it MARTLET_ACCESS_KEY"));
    }
    assertThat(work).isEmptyDirectory();

    String disk = work.resolve("d2").toString();
    String name = "/AUTH_main/photos/cat";
    byte[] cat = new byte[600_000];
    new Random(1).nextBytes(cat);
    String secret = "a secret of the app";
    var variables =
        Map.of(
            "MARTLET_ACCESS_KEY", "app", "MARTLET_SECRET_KEY", secret, "MARTLET_BUCKETS", "photos");
    JsonNode body;
    try (MartletProcess server = start(variables, "serve", "--erasure", "2+1", "--verbose")) {
      server.await(READY);
      assertThat(server.output())
          .containsPattern("erasure +2\\+1 has room for")
          .contains("cluster.toml in force");
      SwiftClient client = SwiftClient.login(URL, "main:admin", secret);
      assertThat(client.put("/photos/cat", cat).statusCode()).isEqualTo(201);
      assertThat(client.get("/photos/cat").body()).isEqualTo(cat);
      body =
          JsonMapper.shared()
              .readTree(run("where", "--json", "--home", disk, name).output())
              .path("body");
      assertThat(server.stop()).as(server.output()).isZero();
    }
    assertThat(refusalOf("2+2")).contains("only applies to the first start");

    String fragment = body.path("id").asString() + "-" + body.at("/fragments/0/index").asInt();
    String holder = work.resolve(body.at("/fragments/0/place/device").asString()).toString();

    MartletProcess.Finished found =
        run("object-info", holder, name, "--policy-index=1", "--fragment", fragment);
    assertThat(found.exitCode()).as(found.output()).isZero();
    assertThat(found.output())
        .contains("which no server has open", "here, and sound", "300000 bytes");
  }

  private String refusalOf(String scheme) {
    try (MartletProcess refused = start(Map.of(), "serve", "--erasure", scheme)) {
      return refused.await(Pattern.compile("^martlet: .*")).group();
    }
  }

  private static MartletProcess.Finished run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(MartletProcess.home().resolve("martlet").toString());
    return MartletProcess.run(command, null);
  }
}
