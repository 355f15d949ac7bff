package org.martlet.control.recon;

import static org.martlet.common.recon.SwiftRecon.nothing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.Refused;
import org.martlet.common.recon.SwiftRecon;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.WitnessedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers `GET /recon/…` for `swift-recon`, in front of one service. It passes on requests that
/// only the service can answer, and all that it does not know.
///
/// - Threads: any; files are read on those of the executor, which also limits the number of running
///   requests.
public final class ReconPage {
  private static final Logger LOG = LoggerFactory.getLogger(ReconPage.class);
  private static final String RECON = "/recon/";

  /// The name with which `swift-recon` asks for the digest of the file.
  private static final String SWIFT_CONF = "/etc/swift/swift.conf";

  private static final int MAX_SWIFT_CONF = 1 << 20;
  private static final double NANOS = 1e9;

  /// The facts that only one service knows. The others answer that they do not, like one of Swift's
  /// servers whose daemon has not reported.
  private static final Map<String, Owned> OWNED =
      Map.of(
          "async", new Owned("object", new SwiftRecon.Async(null, null)),
          "updater/object", new Owned("object", new SwiftRecon.ObjectUpdater(null)),
          "updater/container", new Owned("container", new SwiftRecon.ContainerUpdater(null)),
          "auditor/object", new Owned("object", new SwiftRecon.ObjectAuditor(null, null)),
          "auditor/container", new Owned("container", SwiftRecon.listingAuditor("container")),
          "auditor/account", new Owned("account", SwiftRecon.listingAuditor("account")));

  private record Owned(String service, Object unknown) {}

  private final ReconContext context;
  private final String service;
  private final DiskUses disks;
  private final Kernel kernel;

  /// @param service `object`, `container` or `account`
  public ReconPage(ReconContext context, String service, DiskUses disks) {
    this.context = context;
    this.service = service;
    this.disks = disks;
    this.kernel = new Kernel(context.proc());
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      String path = request.rawPath();
      boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
      @Nullable CompletableFuture<Response> mine =
          reads && path.startsWith(RECON) ? answer(path.substring(RECON.length())) : null;
      return mine == null ? behind.handle(server) : mine;
    };
  }

  /// @return null if the request must be passed on
  private @Nullable CompletableFuture<Response> answer(String what) {
    return switch (what) {
      case "load" -> read(kernel::load);
      case "mem" -> read(kernel::memory);
      case "mounted" -> read(kernel::mounts);
      case "sockstat" -> read(kernel::sockets);
      case "time" -> now(seconds(context.clock().instant()));
      case "devices" -> now(Map.of(disks.root().toString(), disks.names()));
      case "unmounted" ->
          disks(all -> all.stream().filter(use -> !use.isWell()).map(DiskUse::unmounted).toList());
      case "diskusage" -> disks(all -> all.stream().map(DiskUse::usage).toList());
      case "ringmd5" -> now(ringSums());
      case "swiftconfmd5" -> read(this::swiftConfSum);
      case "replication" -> now(context.background().replication("object"));
      case "replication/object", "replication/container", "replication/account" ->
          now(context.background().replication(what.substring(what.indexOf('/') + 1)));
      case "expirer/object" -> now(context.background().expirer());
      case "sharding" -> now(nothing("sharding_stats", "sharding_time", "sharding_last"));
      case "relinker" -> now(nothing("devices", "workers"));
      case "reconstruction", "reconstruction/object" ->
          now(nothing("object_reconstruction_last", "object_reconstruction_time"));
      case "martlet/node" -> disks(this::node);
      default -> ofOthers(what);
    };
  }

  private @Nullable CompletableFuture<Response> ofOthers(String what) {
    Owned owned = OWNED.get(what);
    return owned == null || owned.service().equals(service) ? null : now(owned.unknown());
  }

  static double seconds(Instant moment) {
    return moment.getEpochSecond() + moment.getNano() / NANOS;
  }

  /// The MD5s of the files from which the present rings were read.
  private Map<String, String> ringSums() {
    Map<String, String> sums = new LinkedHashMap<>();
    context
        .rings()
        .forEach(
            (name, ring) ->
                sums.put(DirectoryLink.resolvedIn(ring.file().toString()), ring.loaded().md5()));
    return sums;
  }

  /// The MD5 of the first existing `swift.conf`; null if there is none.
  private Map<String, @Nullable Object> swiftConfSum() throws IOException {
    Map<String, @Nullable Object> json = nothing(SWIFT_CONF);
    for (Path file : context.swiftConfs()) {
      if (Files.isRegularFile(file)) {
        json.put(SWIFT_CONF, md5(file));
        break;
      }
    }
    return json;
  }

  private static String md5(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_SWIFT_CONF + 1);
      if (content.length > MAX_SWIFT_CONF) {
        throw new IOException(file + " is larger than 1 MiB");
      }
      return Md5.hex(content);
    }
  }

  /// Martlet's own answer for `martlet status`.
  private NodeReport node(List<DiskUse> all) {
    ReconContext.Instance instance = context.instance();
    return new NodeReport(
        service,
        instance.version(),
        instance.id().toString(),
        instance.started(),
        context.clock().instant(),
        WitnessedClock.doubt(context.clock()).orElse(null),
        DeviceIdentity.FORMAT_VERSION,
        all.stream().map(DiskUse::described).toList());
  }

  /// Reads data; may fail.
  private interface Reading {
    Object read() throws IOException;
  }

  private CompletableFuture<Response> read(Reading reading) {
    try {
      return CompletableFuture.supplyAsync(() -> readNow(reading), context.files())
          .exceptionally(ReconPage::failed);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(
          new Refused(503, "Too many requests at once", Headers.of("Retry-After", "5")).response());
    }
  }

  private Response readNow(Reading reading) {
    try {
      return Response.json(reading.read());
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private static Response failed(Throwable failure) {
    LOG.warn("cannot read the state of this machine: {}", failure.toString());
    return Response.text(500, "The server cannot read this from its machine\n");
  }

  /// Makes an answer from the facts about disks.
  private interface OfDisks {
    Object of(List<DiskUse> all);
  }

  private CompletableFuture<Response> disks(OfDisks answer) {
    return disks.measure().thenApply(all -> Response.json(answer.of(all)));
  }

  private CompletableFuture<Response> now(Object content) {
    return CompletableFuture.completedFuture(Response.json(content));
  }
}
