package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.RingDevice;

class DeviceAnswersTest {
  private long nanos;
  private final DeviceAnswers answers = new DeviceAnswers(() -> nanos);

  private static BackendNode node(int id) {
    return new BackendNode(
        RingDevice.of(new DeviceId(id), 1, 1, "a", 1, "d" + id, 1), new PartitionId(0), false);
  }

  @CanIgnoreReturnValue
  private CompletableFuture<Response> send(String transaction, int device) {
    CompletableFuture<Response> response = new CompletableFuture<>();
    answers.sent(
        node(device),
        Request.withoutBody("GET", "/", Headers.of(BackendHeaders.TRANSACTION, transaction)),
        response);
    return response;
  }

  @Test
  void tellsAnswersFaultsAndSilenceOfItsOwnTime() {
    answers.troubled(node(5), "long ago");
    nanos++;
    DeviceAnswers.Trail trail = answers.follow("tx");
    Headers filling = new Headers();
    Standing.FILLING.write(filling);
    send("tx", 1).complete(Response.empty(404, filling));
    send("tx", 2).completeExceptionally(new HttpFault(HttpFault.Kind.CONNECT, "refused"));
    answers.troubled(node(2), "refused");
    send("tx", 3);
    send("another", 4);
    answers.troubled(node(4), "is late");
    nanos += 7_000_000;

    assertThat(trail.inWords())
        .isEqualTo(
            "devices: a:1/d3 GET: no answer after 7 ms; a:1/d2 GET: refused;"
                + " a:1/d1 GET: 404, has no vote | meanwhile: a:1/d4: is late");
  }

  @Test
  void keepsOnlyTheLastCallsBeforeItIsClosed() {
    DeviceAnswers.Trail trail = answers.follow("tx");
    IntStream.range(0, 100).forEach(device -> send("tx", device).complete(Response.empty(200)));
    trail.close();
    send("tx", 100).complete(Response.empty(200));

    assertThat(trail.inWords().split("; "))
        .hasSize(DeviceAnswers.MAX_CALLS)
        .startsWith("devices: a:1/d99 GET: 200");
  }
}
