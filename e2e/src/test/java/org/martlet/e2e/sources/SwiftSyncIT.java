package org.martlet.e2e.sources;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.mirror.MirrorCommand;
import org.martlet.cli.remote.RealmCommand;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.tls.TestAuthority;
import org.martlet.common.tls.TlsFiles;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.e2e.migration.Operator;
import org.martlet.keymanager.KeyFile;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/// Container sync with Debian's Swift and its daemon, and between two Martlets.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SwiftSyncIT {
  private static final byte[] NONE = new byte[0];
  private static final List<String> NAMES =
      List.of(
          "plain",
          "empty",
          "long",
          "posted",
          "deleted",
          "a%20b%2Bc%2520~%3F",
          "gr%C3%BC%C3%9F//%F0%9F%90%A6/",
          "part/1",
          "part/2",
          "static",
          "nested",
          "dynamic",
          "link",
          "pinned",
          "dangling");
  private static final Pattern COMPARED =
      Pattern.compile(
          "(?i)etag|x-timestamp|x-delete-at|content-(type|disposition)|x-object-(meta-.*|manifest)|x-symlink-.*|x-static-large-object");

  private Path root;
  private TestAuthority authority;
  private String secureUrl;
  private UpMachine martlet;
  private RealSwift swift;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    root = directory;
    authority = TestAuthority.in(root, "authority");
    TlsFiles tls = authority.issue("martlet", "127.0.0.1");
    int port = FreePorts.find(1).getFirst();
    secureUrl = "https://127.0.0.1:" + port + "/v1";
    Files.writeString(
        Files.createDirectories(root.resolve("swift")).resolve("container-sync-realms.conf"),
        "[world]\nkey = of the realm\ncluster_martlet = " + secureUrl + "/\n");
    swift = new RealSwift(root.resolve("swift"));
    Path etc = Files.createDirectories(root.resolve("martlet/etc"));
    KeyFile.create(etc.resolve("test.keys"));
    Files.writeString(
        etc.resolve("proxy-server.toml"),
        ImportRunIT.CONFIG
            + "[tls]\ncertificate = \"%s\"\nkey = \"%s\"\nport = %d\n"
                .formatted(tls.certificate(), tls.key(), port));
    martlet = UpMachine.up(etc.getParent());
    addRealm(martlet, "world swift=" + swift.url() + "/v1 --allow-http --max-file-size 6MiB");
    addRealm(martlet, "secure martlet=" + secureUrl);
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable one : Stream.of(martlet, swift).filter(Objects::nonNull).toList()) {
      one.close();
    }
  }

  private void addRealm(UpMachine cluster, String line) throws IOException {
    Path key = Files.writeString(root.resolve("key"), "of the realm\n");
    new Operator(cluster)
        .run(
            new RealmCommand(),
            0,
            ("add " + line + " --secret-file " + key + " --remote-ca " + authority.certificates())
                .split(" "));
  }

  private static void ok(HttpResponse<byte[]> response) {
    assertThat(response.statusCode())
        .as("%s: %s", response.request(), new String(response.body(), UTF_8))
        .isBetween(200, 204);
  }

  private static void create(String container, SwiftClient... sides) throws IOException {
    for (SwiftClient side : sides) {
      ok(side.put(container, NONE, "X-Container-Sync-Key", "shared"));
    }
  }

  private static void link(SwiftClient from, String container, String cluster) throws IOException {
    ok(from.post(container, "X-Container-Sync-To", cluster + "/AUTH_test" + container));
  }

  private S3Client s3() {
    return new Tenant(martlet.url(), "test").s3();
  }

  private static void encrypt(S3Client s3, String bucket) {
    var rule =
        ServerSideEncryptionRule.builder()
            .applyServerSideEncryptionByDefault(how -> how.sseAlgorithm("AES256"))
            .build();
    s3.putBucketEncryption(
        put -> put.bucket(bucket).serverSideEncryptionConfiguration(all -> all.rules(rule)));
  }

  private static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private static void fill(SwiftClient side, String c) throws IOException {
    for (String name : NAMES) {
      ok(
          side.put(
              c + "/" + name,
              bytes(100),
              "X-Object-Meta-Color",
              "red",
              "Content-Disposition",
              "inline",
              "X-Delete-After",
              "86400"));
    }
    ok(side.put(c + "/empty", NONE));
    ok(side.put(c + "/long", bytes(3 << 20)));
    String manifest =
        "[{\"path\": \"%1$s/%2$s\"}, {\"data\": \"YWJj\"}, {\"path\": \"%1$s/part/2\", \"range\": \"3-9\"}]";
    ok(
        side.put(
            c + "/static?multipart-manifest=put", manifest.formatted(c, "part/1").getBytes(UTF_8)));
    ok(
        side.put(
            c + "/nested?multipart-manifest=put", manifest.formatted(c, "static").getBytes(UTF_8)));
    String own = c.substring(1);
    ok(side.put(c + "/dynamic", NONE, "X-Object-Manifest", own + "/part/"));
    ok(side.put(c + "/link", NONE, "X-Symlink-Target", own + "/plain"));
    ok(side.put(c + "/dangling", NONE, "X-Symlink-Target", own + "/nowhere"));
    ok(
        side.put(
            c + "/pinned",
            NONE,
            "X-Symlink-Target",
            own + "/part/1",
            "X-Symlink-Target-Etag",
            Md5.hex(bytes(100))));
    // Swift's daemon now sends this one after all that refer to it.
    ok(side.post(c + "/part/1"));
  }

  private static void change(SwiftClient side, String c) throws IOException {
    ok(side.post(c + "/posted", "X-Object-Meta-Shape", "round", "Content-Type", "text/x-new"));
    ok(side.post(c + "/static", "X-Object-Meta-Shape", "long"));
    ok(side.delete(c + "/deleted"));
    ok(
        side.put(
            c + "/link",
            NONE,
            "X-Symlink-Target",
            c.substring(1) + "/plain",
            "X-Object-Meta-New",
            "yes"));
    ok(side.put(c + "/plain", bytes(7)));
  }

  /// What a client sees of each name.
  private static List<String> view(SwiftClient side, String c, boolean withContent)
      throws IOException {
    List<String> seen = new ArrayList<>(side.list(c.substring(1)));
    for (String name : NAMES) {
      var response =
          withContent
              ? side.get(c + "/" + name)
              : side.head(c + "/" + name + "?symlink=get&multipart-manifest=get");
      seen.add(name + " " + response.statusCode());
      if (response.statusCode() == 200) {
        seen.add(
            name
                + " "
                + Md5.hex(response.body())
                + Maps.filterKeys(response.headers().map(), COMPARED.asMatchPredicate()::test));
      }
    }
    return seen;
  }

  private static void awaitEqual(SwiftClient from, SwiftClient to, String c) throws IOException {
    try {
      Waiting.await("the same objects", () -> view(to, c, false).equals(view(from, c, false)));
    } finally {
      assertThat(view(to, c, false)).containsExactlyElementsOf(view(from, c, false));
    }
    assertThat(view(to, c, true)).containsExactlyElementsOf(view(from, c, true));
  }

  private String pass() {
    String log = swift.sync(authority.certificates());
    assertThat(log).contains(" 0 failed");
    return log;
  }

  @Test
  void swiftsDaemonSendsToMartlet() throws IOException {
    SwiftClient there = swift.client();
    create("/inward", there, martlet.client());
    try (S3Client s3 = s3()) {
      encrypt(s3, "inward");
      fill(there, "/inward");
      link(there, "/inward", "//world/martlet");
      pass();
      awaitEqual(there, martlet.client(), "/inward");
      assertThat(
              s3.headObject(head -> head.bucket("inward").key("long"))
                  .serverSideEncryptionAsString())
          .isEqualTo("AES256");
    }
    martlet.kill();
    try {
      change(there, "/inward");
      assertThat(swift.sync(authority.certificates())).contains("ECONNREFUSED");
    } finally {
      martlet.start();
    }
    pass();
    awaitEqual(there, martlet.client(), "/inward");

    ok(there.put("/inward/long", bytes(9 << 20)));
    ok(martlet.client().delete("/inward/long"));
    pass();
    assertThat(martlet.client().head("/inward/long").statusCode()).isEqualTo(404);
  }

  @Test
  void martletSendsToSwift() throws IOException {
    SwiftClient here = martlet.client();
    create("/outward", here, swift.client());
    try (S3Client s3 = s3()) {
      encrypt(s3, "outward");
    }
    fill(here, "/outward");
    link(here, "/outward", "//world/swift");
    awaitEqual(here, swift.client(), "/outward");

    swift.kill();
    try {
      change(here, "/outward");
      martlet.kill();
      martlet.start();
    } finally {
      swift.start();
    }
    awaitEqual(martlet.client(), swift.client(), "/outward");

    Operator operator = new Operator(martlet);
    operator.run(new MirrorCommand(), 0, "verify", "test/outward");
    ok(swift.client().delete("/outward/empty"));
    assertThat(operator.run(new MirrorCommand(), 1, "verify", "test/outward"))
        .contains("empty", "deleted there");
  }

  @Test
  void multipartUploadsArriveWholeOrInSegments() throws IOException {
    SwiftClient here = martlet.client();
    SwiftClient there = swift.client();
    create("/uploads", here, there);
    link(here, "/uploads", "//world/swift");
    try (S3Client s3 = s3()) {
      encrypt(s3, "uploads");
      for (int size : List.of(7 << 20, 5 << 20)) {
        ImportRunIT.putInParts(s3, "uploads", size);
        Waiting.await("the upload", () -> there.list("uploads").size() == (size > 6 << 20 ? 3 : 1));
        assertThat(Md5.hex(there.get("/uploads/parts").body()))
            .isEqualTo(Md5.hex(here.get("/uploads/parts").body()));
      }
    }
  }

  @Test
  void bothWaysTheLaterChangeWinsAndThenAllRests() throws IOException {
    SwiftClient here = martlet.client();
    SwiftClient there = swift.client();
    create("/both", here, there);
    link(here, "/both", "//world/swift");
    link(there, "/both", "//world/martlet");
    fill(here, "/both");
    awaitEqual(here, there, "/both");
    change(there, "/both");
    ok(here.put("/both/plain", bytes(8)));
    ok(here.delete("/both/posted"));
    Waiting.await("the deletion", () -> there.head("/both/posted").statusCode() == 404);
    pass();
    awaitEqual(here, there, "/both");
    assertThat(there.get("/both/plain").body()).isEqualTo(bytes(8));
    assertThat(here.list("both")).doesNotContain("posted", "deleted");
    // The daemon goes over each row twice.
    pass();
    pass();
    assertThat(pass()).contains("[0 deletes, 0 puts]");
  }

  @Test
  void aMartletSendsThroughAnotherToSwift() throws IOException {
    try (UpMachine first = UpMachine.up(root.resolve("first"))) {
      addRealm(first, "secure martlet=" + secureUrl);
      SwiftClient source = first.client();
      create("/chain", source, martlet.client(), swift.client());
      fill(source, "/chain");
      link(martlet.client(), "/chain", "//world/swift");
      link(source, "/chain", "//secure/martlet");
      awaitEqual(source, martlet.client(), "/chain");
      change(source, "/chain");
      awaitEqual(source, swift.client(), "/chain");
    }
  }

  @Test
  void anEncryptedObjectStaysEncryptedAtAMartlet() throws IOException {
    SwiftClient here = martlet.client();
    create("/sealed", here);
    create("/clear", here);
    ok(here.post("/sealed", "X-Container-Sync-To", "//secure/martlet/AUTH_test/clear"));
    try (S3Client s3 = s3()) {
      encrypt(s3, "sealed");
      ok(here.put("/sealed/o", bytes(9)));
      Waiting.await("the object", () -> here.head("/clear/o").statusCode() == 200);
      assertThat(
              s3.headObject(head -> head.bucket("clear").key("o")).serverSideEncryptionAsString())
          .isEqualTo("AES256");
    }
  }
}
