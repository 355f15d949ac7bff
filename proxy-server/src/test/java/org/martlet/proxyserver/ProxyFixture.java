package org.martlet.proxyserver;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.martlet.clusterclient.backend.ClusterRings;
import org.martlet.clusterclient.backend.ClusterView;
import org.martlet.common.audit.AuditSearch;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.server.HealthPage;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.json.Json;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.Readiness;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.trace.TraceQueues;
import org.martlet.common.trace.Tracer;
import org.martlet.control.api.SilentCluster;
import org.martlet.storageservice.object.VersionExpiry;
import org.martlet.storageservice.seal.SealingKeys;
import org.martlet.storageservice.wiring.ClusterSettings;
import tools.jackson.databind.JsonNode;

/// A proxy on a port of its own over three fake storage servers, each on an address of its own.
final class ProxyFixture implements AutoCloseable {
  static final String SECRET = "a secret that is long enough";
  private static final int REPLICAS = 3;
  private static final int SILENCE_MILLIS = 30_000;
  private static final String CONFIG =
      """
      bind_port = 0
      drain_grace = "0 s"
      drain_timeout = "2 s"
      [tempauth]
      %s
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin"]
      [[tempauth.user]]
      account = "test2"
      user = "tester2"
      key = "testing2"
      groups = [".admin"]
      """;

  final List<FakeStorage> storage = new ArrayList<>();
  final Queue<Map<String, Object>> audited = new ConcurrentLinkedQueue<>();
  final SealingKeys sessionKeys = new SealingKeys(List.of(SECRET.getBytes(StandardCharsets.UTF_8)));
  private final List<HttpServer> servers = new ArrayList<>();
  private final EventLoops loops = TestLoops.start(1);
  private final NettyHttpClient backend = new NettyHttpClient(loops, HttpClientConfig.DEFAULT);
  private final HttpClient client = HttpClient.newHttpClient();
  private final String commonConfig;
  private final ProxyServer proxy;

  ProxyFixture(String moreConfig) throws Exception {
    this("", moreConfig);
  }

  /// @param listening more about where it listens, and how long it waits for clients
  ProxyFixture(String listening, String moreConfig) throws Exception {
    this(listening, "", moreConfig);
  }

  /// @param tempAuth keys of that table
  ProxyFixture(String listening, String tempAuth, String moreConfig) throws Exception {
    List<RingDevice> devices = new ArrayList<>();
    for (int i = 0; i < REPLICAS; i++) {
      FakeStorage fake = new FakeStorage();
      String ip = "127.0.0." + (i + 1);
      HttpServer server = HttpServer.start(HttpServerConfig.on(ip, 0), loops, fake);
      storage.add(fake);
      servers.add(server);
      devices.add(RingDevice.of(new DeviceId(i), 1, i + 1, ip, server.port(), "d" + i, 1));
    }
    int[][] rows = new int[REPLICAS][16];
    for (int i = 0; i < REPLICAS; i++) {
      Arrays.fill(rows[i], i);
    }
    RingHolder ring = new RingHolder(Ring.of(4, devices, rows, 1));
    InstantSource clock = InstantSource.system();
    commonConfig = "[listen]\n" + listening + CONFIG.formatted(tempAuth);
    proxy =
        ProxyServer.start(
            config(moreConfig),
            new ClusterSettings(
                new ClusterView(
                    new ClusterRings(ring, ring, Map.of(0, ring)),
                    new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false))),
                    new PathHasher("prefix", ""),
                    BackendSignature.with(SECRET.getBytes(StandardCharsets.UTF_8), clock),
                    Duration.ofDays(7)),
                new ClusterSecret(SECRET.getBytes(StandardCharsets.UTF_8)),
                new SealingKeys(List.of(SECRET.getBytes(StandardCharsets.UTF_8))),
                sessionKeys,
                Set.of("audit"),
                VersionExpiry.HIDES),
            new ProxyEnvironment(
                loops,
                Optional.empty(),
                backend,
                clock,
                new TimestampSource(clock),
                Codecs.scalar(),
                new SimpleMeterRegistry(),
                entry -> audited.add(entry.fields()),
                query ->
                    Optional.of(
                        new AuditSearch.Page(
                            audited.stream().<JsonNode>map(Json.MAPPER::valueToTree).toList(),
                            Optional.empty(),
                            List.of(),
                            List.of())),
                new TraceQueues(Ticker.systemTicker()),
                query -> new Tracer.TracePoll(query.id(), List.of(), List.of()),
                new SilentCluster(),
                "localhost",
                "test",
                requests -> () -> 1,
                new HealthPage(new Readiness(), Optional.empty(), Runnable::run)::before,
                StartGate.OPEN,
                new ConsoleLink()));
  }

  /// One with a port for S3 alone.
  ///
  /// @param more about S3, then further tables
  static ProxyFixture withS3Port(String more) throws Exception {
    // Keeps the port from everybody else until the proxy, which may share it, listens there.
    try (Socket place = new Socket()) {
      place.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      place.bind(new InetSocketAddress("127.0.0.1", 0));
      String s3 = "[s3]\nport = " + place.getLocalPort() + "\n";
      return new ProxyFixture("share_port = true\n", s3 + more);
    }
  }

  /// One storage server stops.
  void stop(int i) {
    servers.get(i).close();
  }

  int port() {
    return proxy.port();
  }

  /// Opens a port with what the proxy offers to the console.
  int openForConsole() throws IOException {
    servers.add(HttpServer.start(HttpServerConfig.on("127.0.0.1", 0), loops, proxy.api()));
    return servers.getLast().port();
  }

  int s3Port() {
    return proxy.ports().getLast().port();
  }

  void stopProxy() {
    proxy.close();
  }

  /// Everything that any storage server holds, by path.
  List<String> everythingStored() {
    return storage.stream()
        .flatMap(fake -> fake.stored.keySet().stream())
        .sorted()
        .distinct()
        .toList();
  }

  HttpResponse<String> ask(String method, String target, String body, String... headers)
      throws IOException, InterruptedException {
    return askAt(port(), method, target, body, headers);
  }

  HttpResponse<String> askAt(int port, String method, String target, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  String token(String user, String key) throws IOException, InterruptedException {
    HttpResponse<String> response =
        ask("GET", "/auth/v1.0", "", "X-Auth-User", user, "X-Auth-Key", key);
    return response.headers().firstValue("X-Auth-Token").orElseThrow();
  }

  /// Sends bytes as they are and gives all that comes back until the server closes, or is silent
  /// for long.
  String raw(String message, boolean closeOutput) throws IOException {
    return rawAt(port(), message, closeOutput);
  }

  String rawAt(int port, String message, boolean closeOutput) throws IOException {
    try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port)) {
      socket.setSoTimeout(SILENCE_MILLIS);
      socket.getOutputStream().write(message.getBytes(StandardCharsets.ISO_8859_1));
      socket.getOutputStream().flush();
      if (closeOutput) {
        socket.shutdownOutput();
      }
      return readUntilQuiet(socket.getInputStream());
    }
  }

  private static String readUntilQuiet(InputStream in) throws IOException {
    StringBuilder answer = new StringBuilder();
    byte[] buffer = new byte[8192];
    while (true) {
      int n;
      try {
        n = in.read(buffer);
      } catch (SocketException | SocketTimeoutException e) {
        return answer.toString();
      }
      if (n < 0) {
        return answer.toString();
      }
      answer.append(new String(buffer, 0, n, StandardCharsets.ISO_8859_1));
    }
  }

  @Override
  public void close() {
    client.close();
    proxy.close();
    backend.close();
    servers.forEach(HttpServer::close);
    loops.close();
  }

  /// The tests of several accounts use the same names for their buckets, unless they say otherwise.
  private static String withSharedBucketNames(String toml) {
    if (toml.contains("unique_bucket_names")) {
      return toml;
    }
    String table = "[s3]\nunique_bucket_names = false\n";
    return toml.contains("[s3]\n") ? toml.replace("[s3]\n", table) : toml + "\n" + table;
  }

  private ProxyServerConfig config(String more) throws Exception {
    String text = withSharedBucketNames(commonConfig + more);
    return ConfigReader.parse("test", text, ProxyServerConfig::read).config();
  }

  /// Applies the configuration with another end, as a reload does.
  void reload(String moreConfig) throws Exception {
    proxy.change(config(moreConfig));
  }
}
