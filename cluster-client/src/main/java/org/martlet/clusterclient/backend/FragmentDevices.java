package org.martlet.clusterclient.backend;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// The devices for the fragments of one name, and the requests to them. Each response, or its
/// absence, is noted for the device's health.
///
/// - Threads: any; nothing here blocks.
public final class FragmentDevices {
  /// What was last seen of a device.
  public enum Health {
    FINE,
    LATE,
    /// It hangs, or fails often.
    AWAY
  }

  private final BackendClient client;
  private final RingHolder ring;
  private final ObjectHash hash;
  private final int policy;
  private final String transactionId;

  FragmentDevices(
      BackendClient client, RingHolder ring, ObjectHash hash, int policy, String transactionId) {
    this.client = client;
    this.ring = ring;
    this.hash = hash;
    this.policy = policy;
    this.transactionId = transactionId;
  }

  public ObjectHash hash() {
    return hash;
  }

  public WaitClock clock() {
    return client.clock();
  }

  public BackendConfig config() {
    return client.config();
  }

  public Topology topology() {
    return client.topology();
  }

  public Distances distances() {
    return client.distances();
  }

  public boolean hasTwoMachines() {
    return StorageCluster.hasTwoServers(ring.current());
  }

  /// By the ring in force, in the order of the indexes.
  public List<BackendNode> primaries() {
    Placement now = Placement.of(ring, hash);
    return now.primaries().stream()
        .map(device -> new BackendNode(device, now.partition(), false))
        .toList();
  }

  /// The devices that may stand in for them.
  public List<BackendNode> handoffs() {
    return of(ring.current()).filter(BackendNode::handoff).toList();
  }

  /// Every device that may have a fragment, also by previous rings; the primaries come first.
  public List<BackendNode> all() {
    Map<String, BackendNode> all = new LinkedHashMap<>();
    Stream.concat(Stream.of(ring.current()), ring.previous().stream())
        .flatMap(this::of)
        .forEach(node -> all.putIfAbsent(node.key(), node));
    return List.copyOf(all.values());
  }

  private Stream<BackendNode> of(Ring one) {
    PartitionId partition = one.partition(hash);
    List<RingDevice> primaries = one.primaries(partition);
    return Stream.concat(
            primaries.stream(), StreamSupport.stream(one.handoffs(partition).spliterator(), false))
        .limit((long) primaries.size() * config().nodesPerReplica())
        .map(device -> new BackendNode(device, partition, !primaries.contains(device)));
  }

  /// Whether the device is in this process, so that a read holds the device's own buffers.
  public boolean isLocal(BackendNode node) {
    return client.isLocal(node);
  }

  public Health health(BackendNode node) {
    if (client.isPunctual(node)) {
      return Health.FINE;
    }
    return client.needsStandIn(node) ? Health.AWAY : Health.LATE;
  }

  /// Whether a device may get one more request that nobody waits for.
  public boolean hasRoom(BackendNode node) {
    return client.hasRoom(node);
  }

  /// Notes that a device is late, unless it has answered.
  public void overdue(BackendNode node, CompletableFuture<?> answer) {
    client.overdue(node, answer);
  }

  /// Notes that a device has failed within a body.
  public void failed(BackendNode node, Throwable problem) {
    client.note(node, problem);
  }

  /// Reads a range of a fragment. Each byte has matched the checksum of its block.
  public HttpClient.Call get(BackendNode node, FragmentName name, ByteRange range) {
    return noted(node, client.get(node, request(node, to -> to.get(name, range)), range.length()));
  }

  /// The CRC-32C of each block of a response to [#get]; none if the device has not sent them.
  public static int[] blockSums(Response fragment) {
    return VerifiedBody.sumsOf(fragment);
  }

  /// Sends the head of an upload.
  public HttpClient.Upload open(BackendNode node, Function<FragmentRequests, Request> put) {
    HttpClient.Upload upload = noted(node, client.open(node, request(node, put)));
    Listening.to(
        upload.consent(),
        (consents, problem) -> {
          if (consents != null && consents) {
            client.answered(node, 100);
          }
        });
    return upload;
  }

  /// Sends a short request.
  ///
  /// @param heard gets the headers of the response, or none if the request has failed
  public void ask(
      BackendNode node, Function<FragmentRequests, Request> question, Consumer<Headers> heard) {
    Listening.to(
        noted(node, client.exchange(node, request(node, question))).response(),
        (response, problem) -> {
          if (response != null) {
            UnwantedBody.discard(response.body());
          }
          heard.accept(
              response != null && response.isSuccess() ? response.headers() : new Headers());
        });
  }

  private Request request(BackendNode node, Function<FragmentRequests, Request> maker) {
    Request request = maker.apply(new FragmentRequests(node.device().device(), policy));
    request.headers().set(BackendHeaders.TRANSACTION, transactionId);
    return request;
  }

  private <C extends HttpClient.Call> C noted(BackendNode node, C call) {
    Listening.to(
        call.response(),
        (response, problem) -> {
          if (response != null) {
            client.answered(node, response.status());
          } else if (problem != null) {
            client.note(node, problem);
          }
        });
    return call;
  }
}
