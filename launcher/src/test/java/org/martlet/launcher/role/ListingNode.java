package org.martlet.launcher.role;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.PathHasher;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.containerserver.listing.DigestKey;
import org.martlet.containerserver.listing.ListingStoreConfig;
import org.martlet.containerserver.server.ContainerServer;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.containerserver.server.ListingClusterView;
import org.martlet.containerserver.server.ListingServerEnvironment;
import org.martlet.containerserver.server.RequestLimits;
import org.martlet.containerserver.server.device.ListingRings;
import org.martlet.containerserver.server.report.AccountTargets;
import org.martlet.containerserver.server.usage.BucketMetricsConfig;
import org.martlet.replicator.listing.HttpListingReplica;

/// A container server with one device, on a loopback port, in this process.
final class ListingNode implements AutoCloseable {
  static final String DEVICE = "d1";
  static final PathHasher HASHER = new PathHasher("a", "b");
  private static final byte[] SECRET = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Timeouts TIMEOUTS = new Timeouts(PATIENCE, PATIENCE, PATIENCE);

  private final BackendSignature signature = BackendSignature.with(SECRET, InstantSource.system());
  private final EventLoops loops = TestLoops.start(1);
  private final NettyHttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT);
  private final KeyValueEngine databases = new KeyValueEngine(KeyValueConfig.DEFAULT);
  private final ContainerServer server;
  private final HttpServer containers;

  /// What came back, read to its end.
  record Answer(int status, Headers headers, String body) {}

  /// @param root the directory of its devices
  ListingNode(Path root, ListingRings rings) throws IOException {
    RealDisk disk = new RealDisk();
    Path device = Files.createDirectories(root.resolve(DEVICE));
    if (!DeviceIdentity.isPresent(disk, device)) {
      DeviceIdentity.create(disk, device, "c1", UUID.randomUUID());
    }
    server =
        new ContainerServer(
            patient(ContainerServerConfig.on("127.0.0.1", 0, 0, root)),
            new ListingClusterView(
                "c1",
                HASHER,
                new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false))),
                signature,
                new DigestKey(SECRET)),
            new ListingServerEnvironment(
                disk,
                databases,
                InstantSource.system(),
                Ticker.systemTicker(),
                new SimpleMeterRegistry()),
            AccountTargets.NONE,
            rings,
            client,
            OwnLogs.NONE);
    server.start();
    server.open(DEVICE, device);
    containers =
        HttpServer.start(HttpServerConfig.on("127.0.0.1", 0), loops, server.containerHandler());
    while (send("GET", "/recon/martlet/devices", new byte[0]).body().contains("opening")) {
      Thread.onSpinWait();
    }
  }

  /// No change is refused because this machine is busy, or its disk nearly full.
  private static ContainerServerConfig patient(ContainerServerConfig config) {
    RequestLimits usual = config.requests();
    return new ContainerServerConfig(
        config.containers(),
        config.accounts(),
        config.tls(),
        config.devices(),
        new RequestLimits(
            usual.threads(),
            usual.queue(),
            PATIENCE,
            usual.batches(),
            usual.listings(),
            usual.listing(),
            new SpaceMarks(0, 0)),
        new ListingStoreConfig(
            config.store().queueRows(), config.store().groupRows(), PATIENCE, PATIENCE),
        config.metadata(),
        config.reports(),
        BucketMetricsConfig.DEFAULT);
  }

  BackendSignature signature() {
    return signature;
  }

  HttpClient client() {
    return client;
  }

  int port() {
    return containers.port();
  }

  /// This node's containers, as a replicator reaches them.
  HttpListingReplica replica() {
    return new HttpListingReplica(calls());
  }

  /// The way to this node's containers.
  DeviceCalls calls() {
    Budget budget = new Budget(0, 0, () -> 1, InstantSource.system(), Thread::sleep);
    CallEnvironment wire = new CallEnvironment(client, signature, TIMEOUTS, budget);
    return new DeviceCalls(wire, new Endpoint("127.0.0.1", port()), DEVICE);
  }

  /// Returns the response with its body still unread.
  Response open(String method, String target, byte[] body, Headers headers) {
    signature.sign(method, target, body.length, headers);
    Request request = new Request(method, target, headers, Body.of(body));
    return client.send(new Endpoint("127.0.0.1", port()), request, TIMEOUTS).response().join();
  }

  Answer send(String method, String target, byte[] body, String... fields) {
    Response response = open(method, target, body, Headers.of(fields));
    try {
      byte[] read = Bodies.readAll(response.body(), 64 << 20).get(60, TimeUnit.SECONDS);
      return new Answer(
          response.status(), response.headers(), new String(read, StandardCharsets.UTF_8));
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new AssertionError(method + " " + target + " was not answered", e);
    }
  }

  @Override
  public void close() {
    containers.close();
    server.close();
    client.close();
    loops.close();
    databases.close();
  }
}
