package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.Md5;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// `martlet salvage` on the only disk of a killed server, at an address that no other test uses.
@Tag("engine")
class SalvagedDiskIT {
  private static final String ADDRESS = "127.0.1.57";
  private static final String SECRET = "a secret of the app";
  private static final byte[] KEY =
      "the thirty-two bytes of a client".getBytes(StandardCharsets.US_ASCII);

  @TempDir Path work;

  private MartletProcess serve(Path disk) {
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    variables.put("MARTLET_BUCKETS", "photos");
    variables.put("MARTLET_PROXY_SERVER__CLIENT_API__TRUSTED_PROXIES", "[\"127.0.0.0/8\"]");
    return MartletProcess.start(
        variables,
        "serve",
        "--address=" + ADDRESS,
        "--port=18072",
        "--console-port=18073",
        "--storage-port=18074",
        "--home=" + disk.resolve("martlet-home"),
        disk.toString());
  }

  private static void store() {
    Base64.Encoder base64 = Base64.getEncoder();
    try (S3Client s3 = new Tenant("http://" + ADDRESS + ":18072", "main").s3("app", SECRET)) {
      s3.putObject(put -> put.bucket("photos").key("clear"), RequestBody.fromString("clear"));
      s3.putObject(
          put -> put.bucket("photos").key("sealed").serverSideEncryption("AES256"),
          RequestBody.fromString("sealed"));
      s3.putObject(
          put ->
              put.bucket("photos")
                  .key("own")
                  .sseCustomerAlgorithm("AES256")
                  .sseCustomerKey(base64.encodeToString(KEY))
                  .sseCustomerKeyMD5(base64.encodeToString(Md5.digest().digest(KEY)))
                  .overrideConfiguration(more -> more.putHeader("X-Forwarded-Proto", "https")),
          RequestBody.fromString("own"));
    }
  }

  private MartletProcess.Finished salvage(Path disk, String to, String option) {
    String program = MartletProcess.home().resolve("martlet").toString();
    return MartletProcess.run(
        List.of(program, "salvage", disk.toString(), "--to=" + work.resolve(to), option), null);
  }

  @Test
  void objectsComeOutWithTheKeysOnTheDiskAndThatOfTheirClient() throws IOException {
    Path disk = Files.createDirectory(work.resolve("disk"));
    try (MartletProcess server = serve(disk)) {
      server.await(Pattern.compile("main:admin has its key and buckets"));
      store();
      assertThat(salvage(disk, "early", "--json").output()).contains("is in use");
      server.kill();
    }
    Path moved = Files.move(disk, work.resolve("mounted elsewhere"));

    MartletProcess.Finished without = salvage(moved, "some", "--json");
    MartletProcess.Finished with =
        salvage(moved, "all", "--customer-key=" + Files.write(work.resolve("key"), KEY));

    assertThat(without.exitCode()).isOne();
    assertThat(without.output()).contains("photos/own: it needs its client's key");
    assertThat(with.exitCode()).as(with.output()).isZero();
    for (String name : List.of("clear", "sealed", "own")) {
      assertThat(work.resolve("all/objects/AUTH_main/photos/" + name)).hasContent(name);
    }
  }
}
