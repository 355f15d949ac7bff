package org.martlet.proxyserver.swift;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.FakeCluster;
import org.martlet.clusterclient.backend.FakeDevice;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.swift.large.LargeObjectConfig;
import org.martlet.proxyserver.swift.large.LargeObjectController;
import org.martlet.proxyserver.swift.large.ManifestUpload;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.rights.Senders;
import org.martlet.storageservice.scope.MemoryScopeKeys;

/// An [ObjectController] over a [FakeCluster], with containers `c` and `d` in account `a`.
final class ObjectFixture {
  static final String PATH = "/a/c/o";

  final FakeCluster fake;
  final Controller controller;

  final MemoryScopeKeys keys = new MemoryScopeKeys();

  /// Attributes of containers.
  final Map<String, SortedMap<String, String>> containers = new ConcurrentHashMap<>();

  volatile boolean listingsLackMajority;

  ObjectFixture() {
    this(new FakeCluster());
  }

  ObjectFixture(FakeCluster fake) {
    this(fake, 10_000);
  }

  /// @param listingLimit how many entries a listing has at most
  ObjectFixture(FakeCluster fake, int listingLimit) {
    this(fake, listingLimit, Duration.ofMinutes(5), Duration.ofMinutes(5));
  }

  /// One that gives up a stalled device after a second, and hedges a read after 50 ms. Others wait
  /// for minutes.
  ///
  /// @param fake one that is [FakeCluster#simulated], so that a busy machine changes nothing
  static ObjectFixture hasty(FakeCluster fake) {
    return new ObjectFixture(fake, 10_000, Duration.ofSeconds(1), Duration.ofMillis(50));
  }

  /// @param stall after which an upload gives up a device that takes no data
  /// @param hedge after which a read asks one more device
  private ObjectFixture(FakeCluster fake, int listingLimit, Duration stall, Duration hedge) {
    this.fake = fake;
    containers.put("c", Collections.emptySortedMap());
    containers.put("d", Collections.emptySortedMap());
    Constraints usual = Constraints.defaults();
    Constraints constraints =
        new Constraints(
            usual.names(),
            usual.metadata(),
            usual.maxFileSize(),
            usual.maxHeaderSize(),
            usual.extraHeaderCount(),
            usual.accountListingLimit(),
            listingLimit);
    ObjectConfig config =
        new ObjectConfig(ByteSize.ofKiB(64), ByteSize.ofKiB(256), stall, 4, hedge, hedge, stall);
    ObjectAccess access = new ObjectAccess(new FixedContainers(containers));
    ObjectLayers layers =
        ObjectLayers.over(
            fake.cluster,
            (request, newest) ->
                listingsLackMajority
                    ? BackendAnswer.withoutBody(503, null)
                    : fake.cluster.read(request, newest),
            access,
            new TimestampSource(fake.clock()),
            config,
            constraints.maxFileSize(),
            listingLimit,
            new SharedMemory(1 << 30),
            keys,
            Coding.none(fake.cluster, access));
    LargeObjectConfig large = new LargeObjectConfig(5000, ByteSize.ofMiB(1), Duration.ofDays(1));
    ManifestUpload manifests = new ManifestUpload(layers.large(), large, layers.heap());
    controller =
        new LargeObjectController(
            new ObjectController(layers.objects(), access, constraints, manifests),
            layers.large(),
            manifests,
            access,
            constraints,
            large,
            Executors.newVirtualThreadPerTaskExecutor());
  }

  List<FakeDevice> primaries() {
    return fake.primaries("a", "c", "o");
  }

  List<FakeDevice> handoffs() {
    return fake.handoffs("a", "c", "o");
  }

  /// How many devices keep exactly this.
  long copies(byte[] body) {
    return fake.servers.all().stream()
        .flatMap(device -> device.kept(PATH).stream())
        .filter(kept -> kept.body() != null && Arrays.equals(kept.body(), body))
        .count();
  }

  Response put(byte[] body, String... headers) throws Exception {
    return call("PUT", "c/o", Body.of(body), headers);
  }

  Response call(String method, String... headers) throws Exception {
    return call(method, "c/o", Body.empty(), headers);
  }

  /// Handles a request as the pipeline does: what ends it early becomes its answer.
  Response call(String method, String path, Body body, String... headers) throws Exception {
    Headers all = Headers.of(headers);
    if (body.length() >= 0) {
      all.setIfAbsent("Content-Length", Long.toString(body.length()));
    } else {
      all.setIfAbsent("Transfer-Encoding", "chunked");
    }
    return handle(context(new Request(method, "/v1/a/" + path, all, body), path));
  }

  Response handle(RequestContext context) throws Exception {
    try {
      return controller.handle(context);
    } catch (Failure e) {
      return ErrorResponses.of(Failures.answer(e));
    } catch (ApiException e) {
      return ErrorResponses.of(e);
    }
  }

  RequestContext context(Request request, String path) {
    RequestContext context =
        new RequestContext(
            request,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1234),
            "tx1",
            fake.clock().instant());
    context.authenticated(null, (who, effect, container, facts) -> Senders.OWNER);
    String[] parts = path.split("/", 2);
    context.route(ObjectPath.object("a", parts[0], parts[1].replaceFirst("[?].*", "")));
    return context;
  }

  static byte[] bytes(Response response) throws HttpFault {
    return BlockingHandlers.await(Bodies.readAll(response.body(), 100 << 20));
  }

  static String text(Response response) throws HttpFault {
    return new String(bytes(response), StandardCharsets.UTF_8);
  }

  static byte[] pattern(int size) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) (i * 31 + (i >> 8));
    }
    return bytes;
  }

  private record FixedContainers(Map<String, SortedMap<String, String>> containers)
      implements InfoCache {
    @Override
    public AccountInfo accountInfo(String account) {
      return AccountInfo.absent(AccountInfo.State.PRESENT);
    }

    @Override
    public ContainerInfo containerInfo(String account, String container) {
      return containers.containsKey(container)
          ? new ContainerInfo(true, 0, 0, 0, containers.get(container))
          : ContainerInfo.missing();
    }

    @Override
    public void forgetAccount(String account) {}

    @Override
    public void forgetContainer(String account, String container) {}
  }
}
