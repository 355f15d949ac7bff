package org.martlet.cli.device;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ObjectFacts;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.operator.UserMistake;
import org.martlet.objectserver.store.DeviceFacts;
import tools.jackson.core.JacksonException;

/// The object server that has a device open. It is found in the rings: it listens at an address
/// that they have for a device of this name, and answers with this device's identity.
final class LiveServer {
  private static final int MAX_ANSWER = 64 << 20;
  private static final Timeouts ORDINARY = timeouts(Duration.ofSeconds(60));

  /// Reading a body of 5 GiB from a busy disk can take long.
  private static final Timeouts PATIENT = timeouts(Duration.ofMinutes(30));

  private final Endpoint endpoint;
  private final String device;
  private final BackendSignature signature;
  private final HttpClient client;

  private LiveServer(
      Endpoint endpoint, String device, BackendSignature signature, HttpClient client) {
    this.endpoint = endpoint;
    this.device = device;
    this.signature = signature;
    this.client = client;
  }

  private static Timeouts timeouts(Duration answer) {
    return new Timeouts(Duration.ofSeconds(5), answer, Duration.ofSeconds(60));
  }

  /// A request, and a function that reads the device's identity from the answer.
  record Question<T>(Function<LiveServer, T> ask, Function<T, String> device) {}

  /// @param name of the device in rings
  /// @throws UserMistake if no server answers for the device, with the answer of each
  static <T> Answer<T> ask(
      Cluster cluster,
      DeviceIdentity identity,
      String name,
      @Nullable Endpoint only,
      Question<T> question) {
    List<Endpoint> candidates = only == null ? candidates(cluster, name) : List.of(only);
    if (candidates.isEmpty()) {
      throw new UserMistake(
          "a server has "
              + name
              + " open, but no object ring has a device of that name: give the server's address"
              + " with --server HOST:PORT");
    }
    BackendSignature signature = cluster.signature(InstantSource.system());
    StringBuilder told =
        new StringBuilder("a server has " + name + " open, but no server answers for it:");
    try (EventLoops loops = EventLoops.start();
        HttpClient client = cluster.client(loops, new SimpleMeterRegistry())) {
      for (Endpoint candidate : candidates) {
        told.append("\n  ").append(candidate).append(": ");
        try {
          T facts = question.ask().apply(new LiveServer(candidate, name, signature, client));
          if (question.device().apply(facts).equals(identity.device().toString())) {
            return new Answer<>("its server at " + candidate, facts);
          }
          told.append("it serves another device with this name");
        } catch (UserMistake e) {
          told.append(e.getMessage());
        }
      }
    }
    throw new UserMistake(told.toString());
  }

  /// The addresses for this device name in the rings, those of this machine first.
  private static List<Endpoint> candidates(Cluster cluster, String name) {
    List<RingDevice> devices = new ArrayList<>();
    cluster.objectServerRings().stream()
        .flatMap(ring -> ring.current().devices().stream())
        .filter(device -> device.device().equals(name))
        .forEach(devices::add);
    List<RingDevice> local = devices.stream().filter(device -> isLocal(device.ip())).toList();
    return (local.isEmpty() ? devices : local)
        .stream()
            .map(device -> new Endpoint(device.ip(), device.port()))
            .distinct()
            .sorted(Comparator.comparing(Endpoint::toString))
            .toList();
  }

  private static boolean isLocal(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (UnknownHostException | SocketException e) {
      // This is certainly not this machine.
      return false;
    }
  }

  /// Describes the device and its content.
  DeviceFacts describe() {
    return get("/" + device + "/inspection", ORDINARY, DeviceFacts.class);
  }

  /// Describes an object on the device.
  ObjectFacts inspect(ObjectPath path, int policy) {
    QueryString query =
        QueryString.empty().add("path", path.toString()).add("policy", Integer.toString(policy));
    return get("/" + device + "/inspection?" + query, PATIENT, ObjectFacts.class);
  }

  ObjectFacts inspect(FragmentName name, int policy) {
    return get(
        "/" + device + "/inspection?policy=" + policy + "&fragment=" + name,
        PATIENT,
        ObjectFacts.class);
  }

  private <T> T get(String target, Timeouts timeouts, Class<T> type) {
    Headers headers = new Headers();
    signature.sign(endpoint, "GET", target, 0, headers);
    try {
      Response response =
          BlockingHandlers.await(
              client
                  .send(endpoint, Request.withoutBody("GET", target, headers), timeouts)
                  .response());
      try (BlockingBody body = new BlockingBody(response.body())) {
        byte[] answer = body.readAll(MAX_ANSWER);
        if (response.status() != 200) {
          throw new UserMistake(refused(response, answer));
        }
        return Json.read(answer, type);
      }
    } catch (HttpFault e) {
      throw new UserMistake("it does not answer: " + e.getMessage(), e);
    } catch (JacksonException e) {
      throw new UserMistake("its answer could not be read; does it run another version?", e);
    }
  }

  private static String refused(Response response, byte[] answer) {
    int status = response.status();
    String said = new String(answer, StandardCharsets.UTF_8).strip();
    return switch (status) {
      case 401 ->
          ProtocolGeneration.mismatch(status, response.headers())
              .map(why -> why + ": " + ProtocolGeneration.REMEDY)
              .orElse("it refuses the request: " + said);
      case 400, 404, 405 -> "it does not know the request; does it run another version? " + said;
      default -> "it answers " + status + ": " + said;
    };
  }
}
