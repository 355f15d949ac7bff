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
import java.util.function.Predicate;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.Sheet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// What one server says on the pages for which it was asked. What cannot be read counts as not
// said.
public record Report(Map<Page, Said> pages) {
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int MAX_ANSWER = 8 << 20;
  private static final int MAX_TEXT = 300;
  private static final Set<String> SERVING = Set.of("online", "low_space", "full");
  private static final Said NOTHING = new Said(0, "it was not asked", MissingNode.getInstance());

  enum Page {
    READY("/ready"),
    DEVICES("/recon/martlet/devices"),
    REPLICATION("/recon/martlet/replication"),
    PEERS(PeersPage.PATH);

    private final String path;

    Page(String path) {
      this.path = path;
    }
  }

  /// @param status 0 if there is no answer
  /// @param fault empty after a success
  record Said(int status, String fault, JsonNode json) {
    static Said of(NodeClient.Answer answer) {
      String fault = Optional.ofNullable(answer.fault()).orElse("");
      try {
        return new Said(answer.status(), fault, JsonMapper.shared().readTree(answer.body()));
      } catch (JacksonException e) {
        return new Said(answer.status(), fault, MissingNode.getInstance());
      }
    }
  }

  /// Asks all servers at once, and blocks for at most [#PATIENCE].
  static Map<Endpoint, Report> ask(NodeClient client, Collection<Endpoint> servers, Page... pages) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, Report> reports = new LinkedHashMap<>();
    // A thread for each answer, so that a server that hangs uses up no other's time.
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Endpoint server : servers) {
        Map<Page, Said> said = new ConcurrentHashMap<>();
        reports.put(server, new Report(said));
        for (Page page : pages) {
          HttpClient.Call call = client.send(server, "GET", page.path);
          readers.execute(
              () -> said.put(page, Said.of(NodeClient.await(call, deadline, MAX_ANSWER))));
        }
      }
    }
    return reports;
  }

  private Said said(Page page) {
    return pages.getOrDefault(page, NOTHING);
  }

  boolean isSilent() {
    return pages.values().stream().allMatch(said -> said.status() == 0);
  }

  /// Why nobody should rely on this server now; empty if it serves, and will go on.
  Optional<String> whyAway() {
    if (said(Page.READY).status() == 503) {
      return Optional.of("is not ready: " + said(Page.READY).fault());
    }
    if (said(Page.PEERS).json().path("reserved").asBoolean(false)) {
      return Optional.of("is about to stop");
    }
    return pages.entrySet().stream()
        .filter(page -> !page.getValue().fault().isEmpty())
        .filter(page -> page.getKey() != Page.PEERS || !isOlder())
        .min(Map.Entry.comparingByKey())
        .map(page -> "is away: " + page.getValue().fault());
  }

  /// Whether it runs a release that does not tell whom it reaches.
  boolean isOlder() {
    return Set.of(400, 404, 405).contains(said(Page.PEERS).status());
  }

  /// Why it does not reach another server; empty if it does, or does not tell.
  Optional<String> misses(Endpoint server) {
    return text(said(Page.PEERS).json().path("unreached").path(server.toString()));
  }

  /// The versions of a ring that it uses: the present one, and those whose data still moves.
  List<Long> versions(Quorum quorum) {
    JsonNode versions = said(Page.PEERS).json().path("rings").path(quorum.name());
    return versions.valueStream().map(version -> version.asLong(-1)).toList();
  }

  /// @param fact `settled` or `complete`
  boolean says(Quorum quorum, String fact) {
    JsonNode ring = said(Page.REPLICATION).json().path("rings").path(quorum.name());
    return ring.path(fact).asBoolean(false);
  }

  boolean tellsDevices() {
    return said(Page.DEVICES).json().path("devices").isArray();
  }

  boolean serves(RingDevice device) {
    return serves(device.device());
  }

  boolean serves(String disk) {
    return SERVING.contains(device(disk).path("state").asString(""));
  }

  boolean has(String disk) {
    return !device(disk).isMissingNode();
  }

  /// Why one of its devices does not serve, or has no vote; empty if it counts.
  Optional<String> whyNoVote(RingDevice device, Quorum quorum) {
    JsonNode facts = device(device.device());
    if (!serves(device)) {
      return Optional.of("is " + text(facts.path("state")).orElse("missing").replace('_', ' '));
    }
    boolean votes =
        switch (quorum.of()) {
          case Quorum.Of.Listings listings -> !facts.path("filling").asBoolean(false);
          case Quorum.Of.Records records ->
              !facts.has("votes_in")
                  || facts
                      .path("votes_in")
                      .valueStream()
                      .anyMatch(policy -> policy.asInt(-1) == records.policy());
          case Quorum.Of.Fragments fragments -> true;
        };
    return votes ? Optional.empty() : Optional.of("has no vote until it is filled");
  }

  /// Whether a device has got its fragments, also those of uploads that it has missed.
  ///
  /// @param isOnline of `address/device`: a pass that has missed such a device proves nothing
  boolean hasFragments(RingDevice device, Quorum quorum, Predicate<String> isOnline) {
    return said(Page.REPLICATION)
        .json()
        .path("fragments")
        .valueStream()
        .filter(repair -> repair.path("device").asString("").equals(device.device()))
        .filter(repair -> repair.path("space").asString("").equals(quorum.name()))
        .anyMatch(
            repair ->
                repair.has("filled")
                    ? repair.path("filled").asBoolean(false)
                        && repair
                            .path("unreached")
                            .valueStream()
                            .noneMatch(missed -> isOnline.test(missed.asString("")))
                    : says(quorum, "complete") && repair.path("left").asLong(-1) == 0);
  }

  private JsonNode device(String disk) {
    return said(Page.DEVICES)
        .json()
        .path("devices")
        .valueStream()
        .filter(one -> one.path("device").asString("").equals(disk))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  private static Optional<String> text(JsonNode node) {
    return Optional.of(node.asString(""))
        .filter(text -> !text.isEmpty())
        .map(text -> Sheet.shown(text.substring(0, Math.min(text.length(), MAX_TEXT))));
  }
}
