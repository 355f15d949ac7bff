package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// Ordinary clients of both APIs against the timeouts that users get. Other tests lengthen them
/// with [MartletProcess#UNHURRIED].
class ShippedDefaultsIT {
  @Test
  void whatOneApiStoresTheOtherReadsAndLists(@TempDir Path data) throws IOException {
    byte[] large = new byte[3_000_000];
    new Random(1).nextBytes(large);
    try (UpMachine cluster = UpMachine.upAsShipped(data);
        S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      s3.createBucket(request -> request.bucket("photos"));
      s3.putObject(request -> request.bucket("photos").key("large"), RequestBody.fromBytes(large));
      SwiftClient swift = cluster.client();
      assertThat(swift.put("/photos/small", new byte[] {7}).statusCode()).isEqualTo(201);

      assertThat(swift.get("/photos/large").body()).isEqualTo(large);
      assertThat(
              s3.getObjectAsBytes(request -> request.bucket("photos").key("small")).asByteArray())
          .containsExactly(7);
      assertThat(swift.list("photos")).containsExactly("large", "small");
    }
  }
}
