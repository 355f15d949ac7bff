package org.martlet.control.status;

import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.storageservice.container.ListingPart;
import tools.jackson.core.JacksonException;

/// Sends requests to the storage servers in a cluster's rings, many at a time.
///
/// - Bound: 64 running requests. An answer has five seconds until its last byte, and at most 8 MiB.
///   Anything beyond that, or beyond the bounds of [Lenient], counts as a fault of the server.
/// - Threads: one.
public final class StorageNodes implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int AT_ONCE = 64;
  private static final int MAX_ANSWER = 8 << 20;
  private static final int UNAUTHORIZED = 401;
  private static final int MAX_FAULT = 300;
  private static final String NOT_UNDERSTOOD =
      "its answer could not be read; does it run another version?";

  private final Cluster cluster;
  private final Duration patience;
  private final NodeClient client;
  private OwnObjects.@Nullable Found own;

  public StorageNodes(Cluster cluster) {
    this(cluster, PATIENCE);
  }

  /// @param patience the time for one answer, and for all requests of one call
  public StorageNodes(Cluster cluster, Duration patience) {
    this(cluster, patience, new NodeClient(cluster, patience));
  }

  /// @param client is closed with this
  public StorageNodes(Cluster cluster, Duration patience, NodeClient client) {
    this.cluster = cluster;
    this.patience = patience;
    this.client = client;
  }

  public Cluster cluster() {
    return cluster;
  }

  StorageCluster storage() {
    return client.storage(cluster);
  }

  /// The servers of the object rings, in the order of their addresses.
  public List<Endpoint> objectServers() {
    return serversOf(Set.of("object"));
  }

  /// The servers that witness the clock. Those of one machine may be separate processes.
  public List<Endpoint> witnesses() {
    return serversOf(Set.of("object", "container"));
  }

  private List<Endpoint> serversOf(Set<String> wanted) {
    return services().entrySet().stream()
        .filter(entry -> entry.getValue().stream().anyMatch(wanted::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// All servers with their services by the rings: `object`, `container`, `account`.
  SortedMap<Endpoint, Set<String>> services() {
    SortedMap<Endpoint, Set<String>> services =
        new TreeMap<>(Comparator.comparing(Endpoint::toString));
    cluster.objectServerRings().forEach(ring -> add(services, ring.current(), "object"));
    add(services, cluster.containerRing().current(), "container");
    add(services, cluster.accountRing().current(), "account");
    return services;
  }

  private static void add(Map<Endpoint, Set<String>> services, Ring ring, String service) {
    ring.devices()
        .forEach(
            device ->
                services
                    .computeIfAbsent(
                        new Endpoint(device.ip(), device.port()), first -> new TreeSet<>())
                    .add(service));
  }

  /// @param target path and query
  public record Question(Endpoint server, String target) {}

  /// A server's answer.
  ///
  /// @param status 0 if there is no answer
  /// @param message null if there is a fault
  /// @param fault why there is no answer; null if there is one
  /// @param barrier the kind of the fault, if it is one of these
  public record Reply<T>(
      int status, @Nullable T message, @Nullable String fault, Optional<Clues.Barrier> barrier) {
    Reply(int status, @Nullable T message, @Nullable String fault) {
      this(status, message, fault, Optional.empty());
    }
  }

  /// Makes the message of a successful answer.
  public interface Reader<T> {
    /// @throws JacksonException if it is no such message
    T read(Question question, byte[] json);

    static <T extends Record> Reader<T> lenient(Class<T> type) {
      return (question, json) -> Lenient.read(json, type);
    }

    static <T> Reader<T> strict(Class<T> type) {
      return (question, json) -> Json.MAPPER.treeToValue(Lenient.object(json), type);
    }
  }

  /// All servers' answers to one request, in their order.
  public <T> Map<Endpoint, Reply<T>> ask(
      Collection<Endpoint> servers, String method, String target, Reader<T> reader) {
    Map<Endpoint, Reply<T>> answers = new LinkedHashMap<>();
    ask(method, servers.stream().map(server -> new Question(server, target)), reader)
        .forEach((question, reply) -> answers.put(question.server(), reply));
    return answers;
  }

  /// The answers to different requests.
  public <T> Map<Question, Reply<T>> ask(
      String method, Stream<Question> questions, Reader<T> reader) {
    List<Question> all = questions.distinct().toList();
    Map<Question, Reply<T>> answers = new LinkedHashMap<>();
    for (int from = 0; from < all.size(); from += AT_ONCE) {
      List<Question> some = all.subList(from, Math.min(all.size(), from + AT_ONCE));
      List<HttpClient.Call> calls = new ArrayList<>();
      some.forEach(
          question -> calls.add(client.send(question.server(), method, question.target())));
      long deadline = System.nanoTime() + patience.toNanos();
      for (int i = 0; i < some.size(); i++) {
        answers.put(some.get(i), reply(some.get(i), calls.get(i), deadline, reader));
      }
    }
    return answers;
  }

  /// The body of a successful answer that is not JSON; otherwise empty.
  byte[] bytes(Question question) {
    HttpClient.Call call = client.send(question.server(), "GET", question.target());
    NodeClient.Reply reply =
        NodeClient.reply(call, System.nanoTime() + patience.toNanos(), MAX_ANSWER);
    return reply.fault() == null ? reply.body() : new byte[0];
  }

  /// @param asked the devices of listings that answer
  OwnObjects.Found ownObjects(Predicate<RingDevice> asked) {
    own = OwnObjects.read(this, asked, own);
    return own;
  }

  /// A part of the listing of an account or a container, from the first primary that has it. The
  /// status is 404 if one has none, otherwise 503.
  Response list(ObjectPath path, ListingPart part) {
    return list(path, part, device -> true);
  }

  /// The same from those primaries that are worth asking.
  Response list(ObjectPath path, ListingPart part, Predicate<RingDevice> asked) {
    return list(path, part.query(), asked);
  }

  /// The same with a query as on the wire.
  Response list(ObjectPath path, String query, Predicate<RingDevice> asked) {
    Ring ring =
        (path.container() == null ? cluster.accountRing() : cluster.containerRing()).current();
    PartitionId partition = ring.partition(cluster.hasher().hash(path));
    String place = partition.value() + PercentCoding.encodePath(path.toString());
    boolean isMissing = false;
    for (RingDevice device : ring.primaries(partition).stream().filter(asked).toList()) {
      HttpClient.Call call =
          client.send(
              new Endpoint(device.ip(), device.port()),
              "GET",
              "/" + device.device() + "/" + place + "?" + query);
      NodeClient.Reply reply =
          NodeClient.reply(call, System.nanoTime() + patience.toNanos(), MAX_ANSWER);
      if (reply.fault() == null) {
        return new Response(reply.status(), reply.headers(), Body.of(reply.body()));
      }
      isMissing |= reply.status() == 404;
    }
    return Response.empty(isMissing ? 404 : 503);
  }

  private static Optional<Clues.Barrier> barrier(HttpClient.Call call, NodeClient.Reply answer) {
    if (call.response().state() == Future.State.FAILED) {
      for (@Nullable Throwable e = call.response().exceptionNow(); e != null; e = e.getCause()) {
        if (e instanceof CertificateException) {
          return Optional.of(Clues.Barrier.CERTIFICATE);
        }
      }
    }
    if (ProtocolGeneration.mismatch(answer.status(), answer.headers()).isPresent()) {
      return Optional.of(Clues.Barrier.GENERATION);
    }
    return answer.status() == UNAUTHORIZED
        ? Optional.of(Clues.Barrier.SIGNATURE)
        : Optional.empty();
  }

  private static <T> Reply<T> reply(
      Question question, HttpClient.Call call, long deadline, Reader<T> reader) {
    NodeClient.Reply answer = NodeClient.reply(call, deadline, MAX_ANSWER);
    if (answer.fault() != null) {
      String fault = Lenient.shortened(answer.fault(), MAX_FAULT);
      return new Reply<>(answer.status(), null, fault, barrier(call, answer));
    }
    try {
      return new Reply<>(answer.status(), reader.read(question, answer.body()), null);
    } catch (JacksonException e) {
      return new Reply<>(answer.status(), null, NOT_UNDERSTOOD);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
