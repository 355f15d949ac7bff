package org.martlet.control.health;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.Sheet;
import tools.jackson.core.JacksonException;

/// What one server says on the pages for which it was asked. What cannot be read counts as not
/// said.
public record Report(Map<Page, Said> pages) {
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int MAX_ANSWER = 8 << 20;
  private static final int MAX_TEXT = 300;
  private static final Said NOTHING = new Said(0, "it was not asked", null);

  enum Page {
    READY("/ready", json -> json),
    DEVICES(DevicesReport.PATH, json -> Lenient.read(json, DevicesReport.class)),
    REPLICATION(ReplicationReport.PATH, json -> Lenient.read(json, ReplicationReport.class)),
    /// Without a word on its reservation, a server might be about to stop.
    PEERS(PeersPage.PATH, json -> Json.read(json, PeersPage.Peers.class));

    private final String path;

    @SuppressWarnings("ImmutableEnumChecker") // they have no state
    private final Function<byte[], Object> reader;

    Page(String path, Function<byte[], Object> reader) {
      this.path = path;
      this.reader = reader;
    }

    private Said said(NodeClient.Reply reply) {
      try {
        return reply.fault() == null
            ? new Said(reply.status(), "", reader.apply(reply.body()))
            : new Said(reply.status(), reply.fault(), null);
      } catch (JacksonException e) {
        return new Said(reply.status(), this == PEERS ? "its answer could not be read" : "", null);
      }
    }
  }

  /// @param status 0 if there is no answer
  /// @param fault empty after a success
  record Said(int status, String fault, @Nullable Object message) {}

  /// Asks all servers at once, and blocks for at most [#PATIENCE].
  static Map<Endpoint, Report> ask(NodeClient client, Collection<Endpoint> servers, Page... pages) {
    return ask(client, servers, "", pages);
  }

  /// The same for [#misses] of one server.
  static Map<Endpoint, Report> askAbout(
      Endpoint one, NodeClient client, Collection<Endpoint> servers) {
    return ask(
        client,
        servers,
        "?" + QueryString.empty().add(PeersPage.SERVER, one.toString()),
        Page.PEERS);
  }

  private static Map<Endpoint, Report> ask(
      NodeClient client, Collection<Endpoint> servers, String query, Page... pages) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, Report> reports = new LinkedHashMap<>();
    // A thread for each answer, so that a server that hangs uses up no other's time.
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Endpoint server : servers) {
        Map<Page, Said> said = new ConcurrentHashMap<>();
        reports.put(server, new Report(said));
        for (Page page : pages) {
          HttpClient.Call call = client.send(server, "GET", page.path + query);
          readers.execute(
              () -> said.put(page, page.said(NodeClient.reply(call, deadline, MAX_ANSWER))));
        }
      }
    }
    return reports;
  }

  /// Those of the devices that serve, as `address/device`.
  static Set<String> serving(Stream<RingDevice> devices, Map<Endpoint, Report> reports) {
    Report unasked = new Report(Map.of());
    return devices
        .filter(device -> reports.getOrDefault(Quorum.server(device), unasked).serves(device))
        .map(device -> device.address() + "/" + device.device())
        .collect(Collectors.toSet());
  }

  private Said said(Page page) {
    return pages.getOrDefault(page, NOTHING);
  }

  private <T> Optional<T> said(Page page, Class<T> type) {
    return Optional.ofNullable(type.cast(said(page).message()));
  }

  private Optional<PeersPage.Peers> peers() {
    return said(Page.PEERS, PeersPage.Peers.class);
  }

  private ReplicationReport replication() {
    return said(Page.REPLICATION, ReplicationReport.class)
        .orElseGet(() -> Lenient.nothing(ReplicationReport.class));
  }

  boolean isSilent() {
    return pages.values().stream().allMatch(said -> said.status() == 0);
  }

  /// Why nobody should rely on this server now; empty if it serves, and will go on.
  Optional<String> whyAway() {
    if (said(Page.READY).status() == 503) {
      return Optional.of("is not ready: " + said(Page.READY).fault());
    }
    if (peers().filter(PeersPage.Peers::reserved).isPresent()) {
      return Optional.of("is about to stop");
    }
    return pages.entrySet().stream()
        .filter(page -> !page.getValue().fault().isEmpty())
        .min(Map.Entry.comparingByKey())
        .map(page -> "is away: " + page.getValue().fault());
  }

  /// Why it does not reach another server; empty if it does, or does not tell.
  Optional<String> misses(Endpoint server) {
    return peers().map(peers -> peers.unreached().get(server.toString())).flatMap(Report::text);
  }

  /// The versions of a ring that it uses: the present one, and those whose data still moves.
  List<Long> versions(Quorum quorum) {
    return peers().map(peers -> peers.rings().get(quorum.name())).orElse(List.of());
  }

  boolean tellsDevices() {
    return said(Page.DEVICES, DevicesReport.class).isPresent();
  }

  boolean serves(RingDevice device) {
    return serves(device.device());
  }

  boolean serves(String disk) {
    return device(disk).filter(DevicesReport.Device::serves).isPresent();
  }

  boolean has(String disk) {
    return device(disk).isPresent();
  }

  /// Why one of its devices does not serve, or has no vote; empty if it counts.
  Optional<String> whyNoVote(RingDevice device, Quorum quorum) {
    Optional<DevicesReport.Device> told = device(device.device());
    if (told.isEmpty() || !told.get().serves()) {
      return Optional.of(
          "is " + told.flatMap(one -> text(one.state())).orElse("missing").replace('_', ' '));
    }
    boolean votes =
        switch (quorum.of()) {
          case Quorum.Of.Listings listings -> told.get().votesOnListings();
          case Quorum.Of.Records records -> told.get().votesIn(records.policy());
          case Quorum.Of.Fragments fragments -> true;
        };
    return votes
        ? Optional.empty()
        : Optional.of("does not count towards a quorum until repair has filled it");
  }

  /// Whether a device has got its fragments, also those of uploads that it has missed.
  ///
  /// @param isOnline of `address/device`: a pass that has missed such a device proves nothing
  boolean hasFragments(RingDevice device, Quorum quorum, Predicate<String> isOnline) {
    return replication().fragments().stream()
        .filter(repair -> repair.device().equals(device.device()))
        .filter(repair -> repair.space().equals(quorum.name()))
        .filter(ReplicationReport.Fragments::filled)
        .anyMatch(repair -> repair.unreached().stream().noneMatch(isOnline));
  }

  private Optional<DevicesReport.Device> device(String disk) {
    return said(Page.DEVICES, DevicesReport.class).flatMap(report -> report.device(disk));
  }

  private static Optional<String> text(String told) {
    return Optional.of(told)
        .filter(text -> !text.isEmpty())
        .map(text -> Sheet.shown(text.substring(0, Math.min(text.length(), MAX_TEXT))));
  }
}
