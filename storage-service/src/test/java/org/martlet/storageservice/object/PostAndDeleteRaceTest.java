package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.RegisterDevices;
import org.martlet.clusterclient.backend.SimulatedNetwork;
import org.martlet.clusterclient.backend.Timeline;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.object.SimulatedProxy.Seen;

/// One primary takes a POST, and others have just taken a DELETE.
class PostAndDeleteRaceTest {
  private static final ObjectTarget TARGET =
      new ObjectTarget(ObjectPath.object("a", "c", "o"), 0, "id", false, Versioning.NEVER);

  private static final Delete DELETE = new Delete(Versioning.NEVER);

  private final Timeline time = new Timeline();
  private final Random random = new Random(1);
  private final RegisterDevices devices = new RegisterDevices(1, time);
  private final SimulatedNetwork network =
      new SimulatedNetwork(time, random, devices, this::answer, 0);

  /// What happens at a device just before the POST arrives.
  private BiConsumer<String, Request> beforePost = (device, post) -> {};

  private Response answer(String device, Request request, byte[] body) {
    if (request.method().equals("POST")) {
      beforePost.accept(device, request);
    }
    return devices.answer(device, request, body);
  }

  private void apply(String device, Request post, DeviceCommand command, int second) {
    Timestamp at = Timestamp.of(SimulatedProxy.START.plusSeconds(second));
    Headers headers = CommandCodec.encode(command.at(at));
    Request change = Request.withoutBody(CommandCodec.method(command), post.target(), headers);
    devices.answer(device, change, new byte[] {'x'});
  }

  private SimulatedProxy proxy(Duration skew) {
    return new SimulatedProxy(network, time, devices.holder(), skew, random);
  }

  @Test
  void aPostThatOnePrimaryHasTakenIsNotRefusedWhenItIsSentAgain() throws InterruptedException {
    Put put =
        new Put(Versioning.NEVER, Optional.empty(), new Headers(), Map.of(), Transfer.streamed(1));
    Set<String> reached = new HashSet<>();
    beforePost =
        (device, post) -> {
          if (!reached.add(device)) {
            apply(device, post, DELETE, 3);
          } else if (device.equals("d1")) {
            apply(device, post, DELETE, 1);
            time.after(
                Duration.ZERO, () -> List.of("d0", "d1").forEach(one -> apply(one, post, put, 2)));
          }
        };
    network.stop("d2");
    time.run(
        List.of(
            () -> {
              proxy(Duration.ZERO).put(TARGET, "old", Optional.empty());

              assertThatCode(() -> proxy(Duration.ZERO).post(TARGET, "posted"))
                  .doesNotThrowAnyException();
            }));
  }

  @Test
  void theNextObjectDoesNotGetTheMetadataOfThePost() throws InterruptedException {
    beforePost =
        (device, post) -> {
          if (!device.equals("d0")) {
            apply(device, post, DELETE, 1);
          }
        };
    time.run(
        List.of(
            () -> {
              proxy(Duration.ZERO).put(TARGET, "old", Optional.empty());
              proxy(Duration.ofMinutes(1)).post(TARGET, "posted");
              network.stop("d0");
              proxy(Duration.ZERO).put(TARGET, "new", Optional.empty());
              network.resume("d0");
              network.stop("d1");

              assertThat(proxy(Duration.ZERO).read(TARGET, Reading.content()))
                  .contains(new Seen("new", "new"));
            }));
  }
}
