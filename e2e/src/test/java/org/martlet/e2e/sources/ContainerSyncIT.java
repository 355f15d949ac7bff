package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// Two accounts of one cluster sync a container.
@ExtendWith(SharedCluster.class)
class ContainerSyncIT {
  private static final String TO = "X-Container-Sync-To";

  @Test
  @Tag("gate")
  void anOwnerSyncsAContainer(Tenant from, Tenant to, @TempDir Path work) throws IOException {
    RemotesIT.martlet(
        from,
        "realm",
        "add",
        "own",
        "here=" + to.url() + "/v1",
        "--allow-http",
        "--secret-file=" + Files.writeString(work.resolve("key"), "of the realm"));
    SwiftClient source = from.client();
    SwiftClient destination = to.client();
    String target = "//own/here/AUTH_" + to.account() + "/synced";
    destination.put("/synced", new byte[0], "X-Container-Sync-Key", "shared");
    source.put("/synced", new byte[0], "X-Container-Sync-Key", "shared", TO, target);

    source.post("", "X-Account-Access-Control", "{\"read-write\": [\"" + from.guest() + "\"]}");
    SwiftClient guest = SwiftClient.login(from.url(), from.guest(), Tenant.KEY);
    assertThat(guest.post("/synced", TO, target + "-2").statusCode()).isEqualTo(204);
    assertThat(guest.head("/synced").headers().firstValue(TO)).isEmpty();
    assertThat(guest.delete("/synced").statusCode()).isEqualTo(403);
    assertThat(source.head("/synced").headers().firstValue(TO)).contains(target);

    source.put("/synced/one", new byte[] {1});
    Waiting.await("the object", () -> destination.get("/synced/one").statusCode() == 200);
    source.delete("/synced/one");
    aCopyOntoItselfArrivesWithItsBody(from, destination);
    Waiting.await("its deletion", () -> destination.list("synced").isEmpty());
    assertThat(source.delete("/synced").statusCode()).isEqualTo(204);
  }

  /// The source's devices get no body for it.
  private static void aCopyOntoItselfArrivesWithItsBody(Tenant from, SwiftClient destination)
      throws IOException {
    byte[] body = new byte[1_000_000];
    new Random(1).nextBytes(body);
    try (S3Client s3 = from.s3()) {
      s3.putObject(put -> put.bucket("synced").key("large"), RequestBody.fromBytes(body));
      Waiting.await("the object", () -> destination.head("/synced/large").statusCode() == 200);
      s3.copyObject(
          copy ->
              copy.sourceBucket("synced")
                  .sourceKey("large")
                  .destinationBucket("synced")
                  .destinationKey("large")
                  .metadataDirective("REPLACE")
                  .metadata(Map.of("new", "2")));
    }
    Waiting.await(
        "its metadata",
        () -> destination.head("/synced/large").headers().map().containsKey("X-Object-Meta-New"));
    assertThat(destination.get("/synced/large").body()).isEqualTo(body);
    from.client().delete("/synced/large");
  }
}
