package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;

/// Writes reach the devices after the deletion of their bucket, and no proxy takes them back.
class LostWritesIT extends CopyCase {
  @Override
  void adapt() throws Exception {
    super.adapt();
    writeRing("container", 1, 3, 0, 1, 2);
    Path file = root.resolve("cluster.toml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("default = true", "default = true\nconsistency = \"strong\""));
  }

  @Test
  void theNextBucketOfThatNameIsEmpty() throws Exception {
    createAndDelete("gold");
    write(0, "plain", "PUT");
    write(0, "versions", "PUT");
    write(0, "versions", "PUT", BackendHeaders.VERSIONED, "true");
    write(0, "marker", "DELETE", BackendHeaders.VERSIONED, "true");

    send("PUT", bucket, "");

    assertThat(s3("?versions")).contains("ListVersionsResult").doesNotContain("<Key>");
    assertThat(s3("GET", "/plain", "").statusCode()).isEqualTo(404);
    assertThat(s3("GET", "/versions", "").statusCode()).isEqualTo(404);
    send("PUT", bucket + "/plain", BODY);
    send("PUT", bucket, "");
    assertThat(get(bucket + "/plain")).isEqualTo(BODY);
  }

  @Test
  void withAvailableTheyStayBecauseTheyMayHaveBeenAcknowledged() throws Exception {
    createAndDelete("silver");
    write(1, "plain", "PUT");

    send("PUT", bucket, "", "X-Storage-Policy", "silver");

    assertThat(s3("GET", "/plain", "").statusCode()).isEqualTo(200);
  }

  private void createAndDelete(String policy) {
    bucket = ObjectPath.container("AUTH_test", policy);
    send("PUT", bucket, "", "X-Storage-Policy", policy);
    send("DELETE", bucket, "");
  }

  private void write(int policy, String name, String method, String... fields) throws Exception {
    ObjectPath path = ObjectPath.object(bucket.account(), bucket.container(), name);
    Headers headers =
        Headers.of(fields)
            .set("X-Timestamp", now().internal())
            .set("Content-Type", "a/b")
            .set(BackendHeaders.POLICY_INDEX, policy);
    StorageCluster storage = service.storage();
    assertThat(
            storage
                .exclusiveWrites()
                .tell(
                    storage.place(path, policy),
                    BackendRequest.of(method, path, headers, "tx"),
                    answer -> answer.isSuccess() || answer.status() == 404))
        .isEqualTo(ExclusiveWrites.Outcome.TAKEN);
  }
}
