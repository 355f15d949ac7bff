package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The deletion of a container and a write to it never both succeed.
@ExtendWith(SharedCluster.class)
class DeleteBucketRaceIT {
  private static final byte[] EMPTY = {};

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneOfBothWinsAndTheLoserLeavesNothing(boolean versioned, Tenant tenant) throws Exception {
    SwiftClient client = tenant.client();
    for (int round = 0; round < 8; round++) {
      String name = "/raced-" + versioned + round;
      client.put(name, EMPTY, "X-Versions-Enabled", Boolean.toString(versioned));
      FutureTask<Integer> deletion = new FutureTask<>(() -> client.delete(name).statusCode());
      Thread.ofVirtual().start(deletion);
      int put = client.put(name + "/o", new byte[round << 14]).statusCode();

      assertThat(List.of(put, deletion.get())).isIn(List.of(201, 409), List.of(404, 204));
      boolean isLeft = put == 201;
      assertThat(client.list("").contains(name.substring(1))).isEqualTo(isLeft);
      assertThat(client.put(name, EMPTY).statusCode()).isEqualTo(isLeft ? 202 : 201);
      assertThat(client.head(name + "/o").statusCode()).isEqualTo(isLeft ? 200 : 404);
      assertThat(client.list(name.substring(1))).hasSize(isLeft ? 1 : 0);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 200_000})
  void aSlowUploadDoesNotShowUpInTheNextContainerOfThatName(int size, Tenant tenant)
      throws Exception {
    SwiftClient client = tenant.client();
    String name = "outlived-" + size;
    client.createContainer(name);
    URI object = URI.create(client.storageUrl() + "/" + name + "/o");
    try (Socket socket = new Socket(object.getHost(), object.getPort())) {
      OutputStream out = socket.getOutputStream();
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      String head =
          "PUT %s HTTP/1.1\r\nHost: x\r\nX-Auth-Token: %s\r\nContent-Length: %d\r\n"
                  .formatted(object.getPath(), client.token(), size)
              + "Expect: 100-continue\r\n\r\n";
      out.write(head.getBytes(US_ASCII));
      assertThat(in.readLine()).contains(" 100");
      out.write(new byte[size - 1]);

      assertThat(client.delete("/" + name).statusCode()).isEqualTo(204);
      client.createContainer(name);
      out.write(0);
      assertThat(in.lines().filter(line -> line.startsWith("HTTP/")).findFirst().orElseThrow())
          .contains(" 404");
    }
    assertThat(client.head("/" + name + "/o").statusCode()).isEqualTo(404);
    assertThat(client.list(name)).isEmpty();
  }
}
