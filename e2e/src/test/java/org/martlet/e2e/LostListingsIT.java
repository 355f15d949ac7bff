package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// A server with one disk loses the SSD with its listings, at an address that no other test uses.
@Tag("repair")
class LostListingsIT {
  private static final String ADDRESS = "127.0.1.58";
  private static final String SECRET = "a secret of the app";
  private static final Pattern READY = Pattern.compile("main:admin has its key and buckets");

  @TempDir Path work;

  private MartletProcess serve(String... options) {
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "serve",
                "--address=" + ADDRESS,
                "--port=18072",
                "--console-port=18073",
                "--storage-port=18074",
                "--home=" + work.resolve("home"),
                work.resolve("disk").toString()));
    arguments.addAll(List.of(options));
    return MartletProcess.start(variables, arguments.toArray(String[]::new));
  }

  private String run(int code, String arguments) {
    List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
    command.addFirst(MartletProcess.home().resolve("martlet").toString());
    command.add("--home=" + work.resolve("home"));
    MartletProcess.Finished finished = MartletProcess.run(command, null);
    assertThat(finished.exitCode()).as(finished.output()).isEqualTo(code);
    return finished.output();
  }

  private static S3Client s3() {
    return new Tenant("http://" + ADDRESS + ":18072", "main").s3("app", SECRET);
  }

  @BeforeEach
  void storeAndLoseTheSsd() throws IOException {
    Files.createDirectory(work.resolve("disk"));
    try (MartletProcess server = serve("--fast=" + Files.createDirectory(work.resolve("ssd")));
        S3Client s3 = s3()) {
      server.await(READY);
      s3.createBucket(create -> create.bucket("photos").objectLockEnabledForBucket(true));
      for (String body : List.of("kitten", "cat")) {
        s3.putObject(put -> put.bucket("photos").key("cat"), RequestBody.fromString(body));
      }
      server.kill();
    }
    // A server keeps an only replica off the SSD. In a cluster, it would lie here.
    String base =
        Files.readString(work.resolve("disk/index.place")).strip().replace(".index.", ".listings.");
    Files.move(
        work.resolve("disk/listings"), Files.createDirectory(Path.of(base)).resolve("listings"));
    Files.writeString(work.resolve("disk/listings.place"), base);
    Files.move(work.resolve("ssd"), work.resolve("away"));
  }

  private void assertWhole() {
    try (S3Client s3 = s3()) {
      assertThat(s3.listBuckets().buckets()).hasSize(1);
      assertThat(s3.listObjectVersions(list -> list.bucket("photos")).versions()).hasSize(2);
      assertThat(s3.getObjectAsBytes(get -> get.bucket("photos").key("cat")).asUtf8String())
          .isEqualTo("cat");
      assertThat(
              s3.getObjectLockConfiguration(get -> get.bucket("photos"))
                  .objectLockConfiguration()
                  .objectLockEnabledAsString())
          .isEqualTo("Enabled");
    }
    assertThat(run(0, "fsck --bytes")).contains("No damage.");
  }

  @Test
  void allComesBackFromTheDisk() {
    assertThat(run(0, "disk fast --none --lost")).contains("the listings are filled again");
    try (MartletProcess server = serve()) {

      server.await(READY);
      assertWhole();
      assertThat(run(0, "status")).containsPattern("fsck .*done");
    }
  }

  @Test
  void settingsWithoutACopyAreGivenUpOnlyByForceAndReturnWithTheSsd() throws IOException {
    Files.delete(work.resolve("disk/settings.log"));
    assertThat(run(1, "disk fast --none --lost")).contains("last copy", "--force");
    run(0, "disk fast --none --lost --force");
    try (MartletProcess server = serve()) {

      server.await(READY);
      assertThat(run(1, "fsck")).contains("bucket_closed: /main/photos");
    }
    Files.move(work.resolve("away"), work.resolve("ssd"));
    try (MartletProcess server = serve()) {
      server.await(READY);
      assertWhole();
    }
  }
}
