package org.martlet.e2e.collectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.collectors.Account.ok;
import static org.martlet.e2e.collectors.Bucket.EMPTY;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ObjectFacts;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.e2e.collectors.Bucket.Policy;
import org.martlet.e2e.machine.UpMachine;
import tools.jackson.databind.JsonNode;

/// Speaks to the storage servers of a [UpMachine] as they do to each other. So it sees what
/// clients cannot, and can leave what only failures leave.
final class Backend implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path data;
  private final Cluster cluster;
  private final BackendSignature signature;

  /// @param ahead how far the servers' clock is ahead
  Backend(UpMachine running, Duration ahead) {
    data = running.home();
    cluster = ServerFiles.cluster(data.resolve("etc/cluster.toml"));
    signature = cluster.signature(InstantSource.offset(InstantSource.system(), ahead));
  }

  /// The place of an object's record on one device.
  record Replica(RingDevice device, Policy policy, ObjectPath path) {}

  /// The place of a fragment on one device.
  record Fragment(RingDevice device, Policy policy, ObjectPath owner, CodedBody body, int index) {}

  List<Replica> primaries(Policy policy, ObjectPath path) {
    return primaries(records(policy), path).stream()
        .map(device -> new Replica(device, policy, path))
        .toList();
  }

  Replica handoff(Policy policy, ObjectPath path) {
    Ring ring = records(policy);
    return new Replica(ring.handoffs(partition(ring, path)).iterator().next(), policy, path);
  }

  ObjectFacts inspect(Replica replica) throws IOException {
    String target =
        "/%s/inspection?policy=%d&path=%s"
            .formatted(replica.device().device(), replica.policy().index, replica.path());
    return Json.MAPPER.readValue(
        ok(send("GET", replica.device(), target, EMPTY)).body(), ObjectFacts.class);
  }

  /// @param name relative to the device's directory
  Path file(Replica replica, String name) {
    return data.resolve("devices").resolve(replica.device().device()).resolve(name);
  }

  /// Stores the same record on each, with its row in the listing.
  void put(List<Replica> replicas, byte[] body) throws IOException {
    String now = Timestamp.of(Instant.now()).internal();
    for (Replica replica : replicas) {
      String target = target(records(replica.policy()), replica.device(), replica.path());
      String policy = Integer.toString(replica.policy().index);
      ok(
          send(
              "PUT",
              replica.device(),
              target,
              body,
              "X-Timestamp",
              now,
              "Content-Type",
              "text/plain",
              BackendHeaders.POLICY_INDEX,
              policy));
    }
  }

  /// Where the fragments of a body belong. In a replicated policy, each is a whole copy.
  List<Fragment> homes(Policy policy, ObjectPath owner, CodedBody body) {
    List<Fragment> homes = new ArrayList<>();
    for (RingDevice device : primaries(cluster.bodyRing(policy(policy)).current(), owner)) {
      homes.add(
          new Fragment(device, policy, owner, body, policy == Policy.CODED ? homes.size() : 0));
    }
    return homes;
  }

  /// The same fragment on a device to which it does not belong.
  Fragment awayFromHome(Fragment it) {
    List<Fragment> homes = homes(it.policy(), it.owner(), it.body());
    return cluster.bodyRing(policy(it.policy())).current().devices().stream()
        .map(device -> new Fragment(device, it.policy(), it.owner(), it.body(), it.index()))
        .filter(place -> !homes.contains(place))
        .findFirst()
        .orElseThrow();
  }

  boolean has(Fragment fragment) throws IOException {
    int status = get(fragment).statusCode();
    assertThat(status).as("GET of %s", fragment).isIn(200, 404);
    return status == 200;
  }

  void copy(Fragment from, Fragment to) throws IOException {
    String query = "&id=%s&index=%d&owner=%s".formatted(to.body().id(), to.index(), to.owner());
    ok(
        send(
            "PUT",
            to.device(),
            target(to) + query,
            ok(get(from)).body(),
            Attributes.CODED,
            to.body().text()));
  }

  private HttpResponse<byte[]> get(Fragment fragment) throws IOException {
    BodyName body = new BodyName(cluster.hasher().hash(fragment.owner()), fragment.body().id());
    return send(
        "GET",
        fragment.device(),
        target(fragment) + "&name=" + body.fragment(fragment.index()),
        EMPTY);
  }

  /// The responses of all primaries of an account's or a container's listing.
  List<HttpResponse<byte[]>> listings(ObjectPath path) throws IOException {
    Ring ring =
        (path.container() == null ? cluster.accountRing() : cluster.containerRing()).current();
    List<HttpResponse<byte[]>> responses = new ArrayList<>();
    for (RingDevice device : primaries(ring, path)) {
      HttpResponse<byte[]> response = send("GET", device, target(ring, device, path), EMPTY);
      responses.add(response.statusCode() == 404 ? response : ok(response));
    }
    return responses;
  }

  /// The names that any primary lists.
  List<String> list(ObjectPath path) throws IOException {
    return listings(path).stream()
        .filter(response -> response.statusCode() == 200)
        .flatMap(response -> new String(response.body(), UTF_8).lines())
        .distinct()
        .toList();
  }

  /// A report of the process, below `/recon/martlet/`.
  JsonNode report(String name) throws IOException {
    return Json.MAPPER.readTree(
        ok(send("GET", anyDevice(), "/recon/martlet/" + name, EMPTY)).body());
  }

  ReplicationReport replication() throws IOException {
    return Json.MAPPER.treeToValue(report("replication"), ReplicationReport.class);
  }

  /// Steers the background work of the process.
  void post(String target) throws IOException {
    ok(send("POST", anyDevice(), target, EMPTY));
  }

  private HttpResponse<byte[]> send(
      String method, RingDevice device, String target, byte[] body, String... headers)
      throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + device.address() + target))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    Headers signed = new Headers();
    signature.sign(method, target, body.length, signed);
    signed.forEach(request::header);
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  private String target(Ring ring, RingDevice device, ObjectPath path) {
    return "/" + device.device() + "/" + partition(ring, path).value() + path;
  }

  private static String target(Fragment fragment) {
    return "/"
        + fragment.device().device()
        + "/fragments/fragment?policy="
        + fragment.policy().index;
  }

  private List<RingDevice> primaries(Ring ring, ObjectPath path) {
    return ring.primaries(partition(ring, path));
  }

  private PartitionId partition(Ring ring, ObjectPath path) {
    return ring.partition(cluster.hasher().hash(path));
  }

  private RingDevice anyDevice() {
    return records(Policy.CODED).devices().getFirst();
  }

  private Ring records(Policy policy) {
    return cluster.objectRing(policy(policy)).current();
  }

  private StoragePolicy policy(Policy policy) {
    return cluster.policies().find(policy.index).orElseThrow();
  }

  @Override
  public void close() {
    http.close();
  }
}
