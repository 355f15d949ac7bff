package org.martlet.control.change;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Maps;
import com.google.common.collect.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.OutboxReport;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingSeal;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutPage;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.RingVersions;
import org.martlet.control.jobs.JobsPage;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Layouts;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Ports;
import org.martlet.control.layout.Steps;
import org.martlet.control.log.LogPage;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.recon.ProxyPage;

/// Machines `m1`, `m2`… as their pages show them to the real commands and services. They count what
/// they are asked, store the record, and move their data at once. Disks are named like `m1/d2`.
public final class SimulatedMachines {

  public static final long DISK_BYTES = 20_000_000_000_000L;
  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  public final Set<String> down = ConcurrentHashMap.newKeySet();
  final Set<String> offline = ConcurrentHashMap.newKeySet();
  final Set<String> opening = ConcurrentHashMap.newKeySet();
  final Set<String> voteless = ConcurrentHashMap.newKeySet();
  final Set<String> lackingFragments = ConcurrentHashMap.newKeySet();
  final Set<String> paused = ConcurrentHashMap.newKeySet();

  /// By machine and ring, the partitions in which `d1` holds old records.
  final Table<String, String, List<Integer>> held = HashBasedTable.create();

  volatile double fill = 0.5;
  volatile boolean hasMajority = true;
  volatile boolean settles = true;

  /// Answers what the machines do not know themselves.
  public volatile BiFunction<Endpoint, Request, CompletableFuture<Response>> otherPages =
      (server, request) -> completedFuture(Response.text(404, "no such page"));

  public final Cluster cluster;
  public final HttpClient http = new AnsweringClient(this::counted);
  public final NodeClient client;

  private final AtomicLong requests = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong records = new AtomicLong();
  private final Map<String, Long> revisions = new ConcurrentHashMap<>();
  private final Map<Long, Map<String, RingVersions.State>> rings = new ConcurrentHashMap<>();
  private final long firstRevision;
  private volatile Layout stored;
  private volatile byte[] storedBytes;

  /// @param bytes of the bodies, in both directions
  /// @param records how many bodies were the whole record
  public record Talk(long requests, long bytes, long records) {}

  public SimulatedMachines(Path directory, Layout layout) throws Exception {
    String settings =
        """
        [cluster]
        hash_prefix = "p"
        secret = "0123456789abcdef"
        ring_directory = "."
        """;
    new LayoutFile(directory).install(layout);
    cluster = Cluster.load(Files.writeString(directory.resolve("cluster.toml"), settings));
    client = NodeClient.over(http, cluster, Duration.ofSeconds(1));
    firstRevision = layout.revision();
    store(layout, LayoutFormat.write(layout));
  }

  public static Member member(int number, int disks) {
    List<Disk> all =
        IntStream.rangeClosed(1, disks).mapToObj(disk -> Disk.of("d" + disk, DISK_BYTES)).toList();
    String name = "m" + number;
    return Member.of(name, Ports.USUAL, Optional.of(new Endpoint(name, 8080)), "", all);
  }

  /// With further machines that have only joined.
  static Layout joined(Layout layout, int machines, int disks) {
    Layout grown = layout;
    for (int number = layout.members().size() + 1; number <= machines; number++) {
      grown = grown.with(member(number, disks));
    }
    return grown;
  }

  static Layout applied(Layout layout) {
    Layout last = layout;
    for (Optional<Layout> step = Optional.of(last);
        step.isPresent();
        step = Steps.next(last, NOW)) {
      last = step.get();
    }
    return last;
  }

  /// Three replicas of few partitions, and nothing pending.
  public static Layout replicated(int machines, int disks) {
    return applied(joined(Layouts.first(member(1, disks), 8), machines, disks));
  }

  /// Since the last call.
  public Talk talk() {
    return new Talk(requests.getAndSet(0), bytes.getAndSet(0), records.getAndSet(0));
  }

  Layout stored() {
    return stored;
  }

  /// As if a command on another machine had stored it, and given it to all but this one.
  void changeElsewhere(Layout layout) {
    Layout next = layout.withRevision(stored.revision() + 1);
    store(next, LayoutFormat.write(next));
    next.members().forEach(member -> revisions.put(member.address(), next.revision()));
  }

  long revisionOf(String host) {
    return revisions.getOrDefault(host, firstRevision);
  }

  private void store(Layout layout, byte[] content) {
    Map<String, RingVersions.State> states = new TreeMap<>();
    for (LayoutRing one : layout.rings()) {
      Ring ring = one.ring();
      try {
        String md5 = Md5.hex(RingFile.content(Path.of(one.name() + ".ring.gz"), ring));
        states.put(
            one.name(),
            new RingVersions.State(
                ring.version(), md5, ring.partPower(), ring.devices().size(), true, true, false));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    rings.put(layout.revision(), states);
    stored = layout;
    storedBytes = content;
  }

  private CompletableFuture<Response> counted(Endpoint server, Request request) {
    requests.incrementAndGet();
    if (down.contains(server.host())) {
      return failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "cannot connect to " + server));
    }
    bytes.addAndGet(request.body().length());
    records.addAndGet(
        request.headers().getOr(BackendHeaders.RING_SEAL, "").contains(" layout ") ? 1 : 0);
    return answer(server, request)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> otherPages.apply(server, request))
        .thenApply(
            response -> {
              bytes.addAndGet(response.body().length());
              return response;
            });
  }

  private Optional<Response> answer(Endpoint server, Request request) {
    String host = server.host();
    if (request.rawPath().startsWith(LayoutPage.STORED)) {
      return Optional.of(layout(host, request));
    }
    return Optional.ofNullable(
        switch (request.rawPath()) {
          case "/ready", LogPage.PATH -> Response.text(200, "{}");
          case "/rings" -> Response.json(new RingVersions(host, rings(host)));
          case NodeReport.PATH -> Response.json(node(host));
          case DevicesReport.PATH -> Response.json(devices(server));
          case OutboxReport.PATH -> Response.json(Lenient.nothing(OutboxReport.class));
          case ReplicationReport.PATH -> Response.json(replication(host, request.rawQuery()));
          case ProxyPage.PATH ->
              Response.json(filled(Map.of("instance", host), ProxyPage.Report.class));
          case JobsPage.PATH, JobsPage.STORED ->
              Response.json(new JobsPage.Report(host, true, List.of()));
          default -> null;
        });
  }

  private Map<String, RingVersions.State> rings(String host) {
    return Maps.transformEntries(
        rings.get(revisionOf(host)),
        (name, ring) ->
            new RingVersions.State(
                ring.version(),
                ring.md5(),
                ring.partPower(),
                ring.devices(),
                settles,
                settles,
                held.contains(host, name)));
  }

  private Response layout(String host, Request request) {
    String[] seal = request.headers().getOr(BackendHeaders.RING_SEAL, "").split(" ");
    long asked =
        seal.length > 2
            ? Long.parseLong(seal[2])
            : Long.parseLong("0" + request.rawQuery().replaceAll("[^0-9]", ""));
    long own = revisionOf(host);
    return switch (request.method() + request.rawPath().substring(LayoutPage.STORED.length())) {
      case "GET" -> hasMajority ? record() : Response.empty(500);
      case "PUT" -> replace(asked, request);
      case "GET/copy" ->
          own > asked
              ? record()
              : Response.empty(204, Headers.of(BackendHeaders.LAYOUT_REVISION, "" + own));
      case "PUT/copy" -> {
        revisions.put(host, Math.max(own, asked));
        yield Response.empty(204);
      }
      case "PATCH/copy" -> {
        boolean fits = request.rawQuery().equals("revision=" + own);
        revisions.put(host, fits ? asked : own);
        yield Response.empty(fits ? 204 : 412);
      }
      case "POST/copy", "POST/settled" -> Response.empty(own == asked ? 204 : 412);
      default -> Response.empty(204);
    };
  }

  private synchronized Response record() {
    records.incrementAndGet();
    String seal =
        cluster.ringSeal().write(RingSeal.Sealed.of("layout", stored.revision(), storedBytes));
    return new Response(200, Headers.of(BackendHeaders.RING_SEAL, seal), Body.of(storedBytes));
  }

  private synchronized Response replace(long revision, Request request) {
    if (revision != stored.revision() + 1) {
      return Response.empty(409);
    }
    byte[] content = Bodies.readAll(request.body(), LayoutFormat.MAX_BYTES).join();
    store(LayoutFormat.read(content), content);
    return Response.empty(201);
  }

  /// With every field that a server sends; those that are not given are zero.
  private static <T extends Record> T filled(Map<String, Object> fields, Class<T> type) {
    return Lenient.read(Json.bytes(fields), type);
  }

  private List<String> disks(String host) {
    Stream<String> known = stored.named(host).disks().stream().map(Disk::name);
    Stream<String> dead =
        offline.stream()
            .filter(disk -> disk.startsWith(host + "/"))
            .map(disk -> disk.split("/", -1)[1]);
    return Stream.concat(known, dead).distinct().toList();
  }

  private NodeReport node(String host) {
    long used = (long) (DISK_BYTES * fill);
    List<NodeReport.Disk> disks =
        disks(host).stream()
            .map(
                disk ->
                    new NodeReport.Disk(
                        new NodeReport.Usage(disk, true, DISK_BYTES, used, DISK_BYTES - used),
                        disk,
                        "/srv/martlet/" + disk,
                        false,
                        null))
            .toList();
    return new NodeReport(
        "object", "1", host, NOW, Instant.now(), null, DeviceIdentity.FORMAT_VERSION, disks);
  }

  private DevicesReport devices(Endpoint server) {
    List<DevicesReport.Device> devices = new ArrayList<>();
    for (String disk : disks(server.host())) {
      String name = server.host() + "/" + disk;
      String state =
          offline.contains(name) ? "offline" : opening.contains(name) ? "opening" : "online";
      DevicesReport.Device device =
          filled(
              Map.of(
                  "device",
                  disk,
                  "state",
                  state,
                  "format",
                  DeviceIdentity.FORMAT_VERSION,
                  "policies",
                  Map.of("0", Map.of("objects", 42_000_000, "bytes", (long) (DISK_BYTES * fill))),
                  "latency",
                  Map.of("read", Map.of(), "write", Map.of(), "sync", Map.of(), "commit", Map.of()),
                  "votes_in",
                  voteless.contains(name) ? List.of() : List.of(0, 1)),
              DevicesReport.Device.class);
      devices.add(
          server.port() == Ports.USUAL.object()
              ? device
              : new DevicesReport.Device(disk, state, null, false, null, 0L, 0L, null, null));
    }
    return new DevicesReport(devices);
  }

  private ReplicationReport replication(String host, String query) {
    Map<String, Object> pass =
        Map.of("number", 7, "phase", "idle", "last_complete", Instant.now().toString());
    List<Map<String, Object>> holdings = new ArrayList<>();
    List<Map<String, Object>> fragments = new ArrayList<>();
    for (LayoutRing ring : stored.rings()) {
      for (String disk : disks(host)) {
        holdings.add(Map.of("space", ring.name(), "device", disk, "pass", pass));
        if (ring.scheme().isPresent()) {
          boolean isFilled = !lackingFragments.contains(host + "/" + disk);
          fragments.add(Map.of("space", ring.name(), "device", disk, "filled", isFilled));
        }
      }
    }
    Map<String, Object> states = new TreeMap<>(rings(host));
    held.row(host)
        .forEach(
            (ring, partitions) ->
                states.put(
                    ring,
                    Map.of(
                        "version",
                        rings(host).get(ring).version(),
                        "held",
                        Map.of("d1", partitions))));
    ReplicationReport whole =
        filled(
            Map.of(
                "paused",
                paused.contains(host),
                "rings",
                states,
                "holdings",
                holdings,
                "fragments",
                fragments),
            ReplicationReport.class);
    return ReplicationReport.ONLY_NOTABLE.endsWith("?" + query) ? whole.notable() : whole;
  }
}
