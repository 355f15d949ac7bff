package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Place;
import org.martlet.cli.status.StatusCommand;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.ProcessLog;
import org.martlet.keymanager.KeyFile;
import org.martlet.proxyserver.StartGate;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A proxy that encrypts everything, before a storage node with files of its own.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NodeCase {
  static final String BODY = "content";
  static final String MD5 = Md5.hex(BODY.getBytes(UTF_8));
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Map<String, String> FILES =
      Map.of(
          "cluster.toml",
          """
          [cluster]
          hash_suffix = "of the test"
          secret = "a secret of the test that is long"
          ring_directory = "."
          consistency = "available"
          expiry_keeps_versions = false
          [[storage_policy]]
          index = 0
          name = "gold"
          default = true
          [[storage_policy]]
          index = 1
          name = "silver"
          storage_class = "COLD"
          """,
          "object-server.toml",
          """
          server = { host = "%1$s", port = %2$d, drain_grace = "0 s" }
          devices = { root = "%5$s/devices", mount_check = false }
          store = { reserve_percent = 0, reserve_hard_percent = 0 }
          """,
          "container-server.toml",
          """
          server = { host = "%1$s", container_port = %3$d, account_port = %4$d, drain_grace = "0 s" }
          devices = { root = "%5$s/devices", mount_check = false }
          requests = { reserve_percent = 0, reserve_hard_percent = 0 }
          """,
          "replicator.toml",
          """
          replication = { interval = "1 s", requests_per_second = 0, percent_beside_clients = 100 }
          expirer = { interval = "1 s", grace = "0 s" }
          account_reaper.interval = "1 s"
          reconciler.interval = "1 s"
          lifecycle.interval = "1 s"
          inventory.interval = "1 s"
          %6$s
          """,
          "proxy-server.toml",
          """
          listen = { bind_ip = "%1$s", bind_port = 0, drain_grace = "0 s" }
          backend.node_timeout = "60 s"
          client_api.allow_account_management = true
          [encryption]
          key = "file/default"
          objects = "all"
          managers.file = { type = "file", path = "keys" }
          [[tempauth.user]]
          account = "test"
          user = "admin"
          key = "a key of the test"
          groups = [".admin", ".reseller_admin"]
          """);

  /// No other kind of test takes ports at this address.
  private static final String HOST = "127.0.36.1";

  private final String moreOfNode;
  private Running running;
  final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  Path root;
  Cluster cluster;
  SharedRuntime runtime;
  Backends devices;
  String url;
  private String token = "";

  /// @param moreOfNode further lines of `replicator.toml`
  NodeCase(String moreOfNode) {
    this.moreOfNode = moreOfNode;
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    root = directory;
    writeFiles();
    adapt();
    createDevice("d0");
    createDevice("d1");
    startServers();
  }

  /// Changes the files before the first start.
  void adapt() throws Exception {}

  void createDevice(String name) throws Exception {
    var id = ServerFiles.cluster(root.resolve("cluster.toml")).id();
    Path device = Files.createDirectories(root.resolve("devices").resolve(name));
    DeviceIdentity.create(new RealDisk(), device, id, UUID.randomUUID());
  }

  Cluster load(Path file) throws Exception {
    return ServerFiles.cluster(file);
  }

  void startServers() throws Exception {
    cluster = load(root.resolve("cluster.toml"));
    running = new Running();
    KeyValueConfig memory = new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64);
    runtime =
        running.add(
            "runtime",
            new SharedRuntime(
                memory,
                cluster,
                ProcessLog.quiet(),
                AuditConfig.DEFAULT.orIn(root.resolve("audit"))));
    StorageNode.start(root, cluster, runtime, running);
    url =
        "http://"
            + HOST
            + ":"
            + ProxyService.start(
                    root.resolve("proxy-server.toml"), StartGate.OPEN, cluster, runtime, running)
                .proxy()
                .port();
    InstantSource clock = runtime.clock();
    Budget unlimited = new Budget(0, 0, () -> 1, clock, Thread::sleep);
    devices =
        Backends.over(
            cluster.view(clock),
            new CallEnvironment(
                runtime.client(),
                cluster.signature(clock),
                new Timeouts(LONG, LONG, LONG),
                unlimited),
            clock);
    runtime.readiness().started();
    runtime.readiness().await(LONG);
    token =
        request(
                "GET",
                "/auth/v1.0",
                "",
                "X-Auth-User",
                "test:admin",
                "X-Auth-Key",
                "a key of the test")
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow();
  }

  private void writeFiles() throws IOException {
    InetAddress host = InetAddress.getByName(HOST);
    try (ServerSocket objects = new ServerSocket(0, 1, host);
        ServerSocket containers = new ServerSocket(0, 1, host);
        ServerSocket accounts = new ServerSocket(0, 1, host)) {
      for (Map.Entry<String, String> file : FILES.entrySet()) {
        Files.writeString(
            root.resolve(file.getKey()),
            file.getValue()
                .formatted(
                    HOST,
                    objects.getLocalPort(),
                    containers.getLocalPort(),
                    accounts.getLocalPort(),
                    root,
                    moreOfNode));
      }
      writeRing("object", objects);
      writeRing("object-1", objects);
      writeRing("container", containers);
      writeRing("account", accounts);
    }
    KeyFile.create(root.resolve("keys"));
  }

  /// A ring whose partitions all have the same primaries.
  void writeRing(String name, long version, int devices, int... primaries) throws IOException {
    String like = name.equals("container") ? name : "object";
    RingDevice server = RingFile.read(root.resolve(like + ".ring.gz")).devices().getFirst();
    List<RingDevice> all =
        IntStream.range(0, devices)
            .mapToObj(
                id ->
                    RingDevice.of(new DeviceId(id), 1, id, server.ip(), server.port(), "d" + id, 1))
            .toList();
    int[][] rows =
        Arrays.stream(primaries).mapToObj(id -> new int[] {id, id}).toArray(int[][]::new);
    RingFile.write(root.resolve(name + ".ring.gz"), Ring.of(1, all, rows, version));
  }

  /// One replica, and one handoff.
  private void writeRing(String name, ServerSocket port) throws IOException {
    List<RingDevice> both =
        Stream.of(0, 1)
            .map(
                id ->
                    RingDevice.of(new DeviceId(id), 1, id, HOST, port.getLocalPort(), "d" + id, 1))
            .toList();
    RingFile.write(
        root.resolve(name + ".ring.gz"), Ring.of(2, both, new int[][] {{0, 1, 0, 1}}, 1));
  }

  @AfterAll
  void stop() {
    http.close();
    stopServers();
  }

  void stopServers() {
    running.close();
  }

  /// Copies devices during a restart.
  void snapshot(String... names) throws Exception {
    stopServers();
    Path all = root.resolve("devices");
    for (String name : names) {
      try (Stream<Path> files = Files.walk(all.resolve(name))) {
        for (Path file : files.toList()) {
          Files.copy(file, root.resolve(all.relativize(file)));
        }
      }
    }
    startServers();
  }

  /// Puts the snapshots of devices in their places.
  void stopAndRestore(String... names) throws IOException {
    stopServers();
    for (String name : names) {
      MoreFiles.deleteRecursively(root.resolve("devices/" + name));
      Files.move(root.resolve(name), root.resolve("devices/" + name));
    }
  }

  JsonNode status() {
    StringWriter json = new StringWriter();
    new CommandLine(new StatusCommand())
        .setOut(new PrintWriter(json))
        .execute("--json", "--cluster", root.resolve("cluster.toml").toString());
    return JsonMapper.shared().readTree(json.toString());
  }

  HttpResponse<String> request(String method, String target, String body, String... fields) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + target))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    Headers.of(fields).set("X-Auth-Token", token).forEach(request::header);
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  HttpResponse<String> send(String method, Object path, String body, String... fields) {
    HttpResponse<String> response = request(method, "/v1" + path, body, fields);
    assertThat(response.statusCode())
        .as("%s %s: %s", method, path, response.body())
        .isBetween(200, 204);
    return response;
  }

  String get(Object path) {
    return send("GET", path, "").body();
  }

  /// Sends the head of a PUT.
  Socket beginUpload(ObjectPath path, int length) throws IOException {
    Socket client = new Socket(HOST, URI.create(url).getPort());
    client
        .getOutputStream()
        .write(
            "PUT /v1%s HTTP/1.1\r\nHost: %s\r\nX-Auth-Token: %s\r\nContent-Length: %d\r\n\r\n"
                .formatted(path, HOST, token, length)
                .getBytes(UTF_8));
    return client;
  }

  InputStream download(ObjectPath path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/v1" + path))
            .header("X-Auth-Token", token)
            .build();
    return http.send(request, HttpResponse.BodyHandlers.ofInputStream()).body();
  }

  /// An encrypted object `c/o` in a new account.
  Place store(String account, String... fields) throws Exception {
    send("PUT", "/" + account + "/c", "");
    Place object = devices.place(ObjectPath.object(account, "c", "o"), 0);
    send("PUT", object.path(), BODY, fields);
    Waiting.await("the first primary, which a majority can leave out", () -> head(object).isLive());
    assertThat(head(object).attributes().get(Attributes.CRYPTO)).isNotNull();
    return object;
  }

  ObjectHead head(Place object) throws ReplicaFault {
    return devices.head(object.primaries().getFirst(), object);
  }

  static Timestamp now() {
    return Timestamp.of(Instant.now());
  }

  /// Stores a setting of the container `c`, as the S3 API would.
  void set(String account, String name, String value) throws ReplicaFault {
    Place container = devices.place(ObjectPath.container(account, "c"));
    Headers fields = Headers.of("X-Timestamp", now().internal(), name, value);
    assertThat(devices.ask(container.primaries().getFirst(), container, "POST", fields).status())
        .isEqualTo(204);
  }

  /// Changes an object on one device.
  BackendAnswer changeOn(RingDevice device, Place object, DeviceChange change) {
    return changeOn(device, object, change, Body.empty());
  }

  BackendAnswer changeOn(RingDevice device, Place object, DeviceChange change, Body body) {
    Headers headers = CommandCodec.encode(change);
    Response response =
        sendTo(device, object, CommandCodec.method(change.command()), headers, body);
    UnwantedBody.discard(response.body());
    return BackendAnswer.withoutBody(response.status(), response.headers());
  }

  /// A request about an object to one device. The caller reads the response's body.
  Response sendTo(RingDevice device, Place object, String method, Headers headers, Body body) {
    String target =
        "/"
            + device.device()
            + "/"
            + object.placement().partition()
            + PercentCoding.encodePath(object.path().toString());
    headers
        .set(BackendHeaders.POLICY_INDEX, object.policy())
        .set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    Duration wait = Duration.ofMinutes(1);
    Endpoint to = new Endpoint(device.ip(), device.port());
    cluster.signature(runtime.clock()).sign(to, method, target, body.length(), headers);
    return runtime
        .client()
        .send(to, new Request(method, target, headers, body), new Timeouts(wait, wait, wait))
        .response()
        .join();
  }
}
