package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// Stores and reads through both APIs on the cluster of `./martlet up`. This is the only `*IT`
/// class of a plain `mvn verify`, so it must stay short, and need no program besides Java.
class SmokeIT {
  /// With `-Xshare`, `./martlet` leaves out the JVM's cache, which may be that of an earlier build.
  private static final Map<String, String> WITHOUT_CACHE =
      Map.of("MARTLET_JVM_OPTS", MartletProcess.QUICK_START + " -Xshare:auto");

  @Test
  void bothApisReadWhatEitherHasStored(@TempDir Path data) throws IOException {
    try (UpMachine cluster = UpMachine.up(data, WITHOUT_CACHE);
        S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      SwiftClient swift = cluster.client();
      swift.createContainer("notes");
      assertThat(swift.put("/notes/swift", "by swift".getBytes(UTF_8)).statusCode()).isEqualTo(201);
      s3.putObject(request -> request.bucket("notes").key("s3"), RequestBody.fromString("by s3"));

      for (String key : new String[] {"s3", "swift"}) {
        assertThat(swift.get("/notes/" + key).body()).asString(UTF_8).isEqualTo("by " + key);
        assertThat(s3.getObjectAsBytes(request -> request.bucket("notes").key(key)).asUtf8String())
            .isEqualTo("by " + key);
      }
      assertThat(swift.list("notes")).containsExactly("s3", "swift");
    }
  }
}
