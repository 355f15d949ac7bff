package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.json.Json;
import org.martlet.common.model.PartitionId;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.WitnessedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Forgets previous rings once all data that they placed elsewhere has moved. Until then, reads
/// that find nothing also ask the old devices, and the moved partitions keep their tombstones.
///
/// Every server of the new ring and of the old ones must report, for the new ring's version, that
/// it has nothing left to move. Nobody hands over a replica that is added, or that replaces a lost
/// one: then the servers of the new ring must also have compared their data with all peers.
///
/// Records that a device holds never move. They are not waited for unless reads may need them,
/// which is judged here, because their server may lack the previous rings.
///
/// Then the devices of this process vote by themselves. But the rings are kept until all servers of
/// the new ring say the same of theirs: without them, the word of a newcomer would not count, and
/// one failure would take the majority away.
///
/// Silent servers that have left the ring are waited for only if they were the majority of a
/// partition, and then for [#GIVEN_UP]. Otherwise every acknowledged write was on another device,
/// too. Waiting has a price: requests need a majority by the previous ring, which one further
/// failure would take away.
///
/// - Cost: every process does this, so a round asks a few servers in turn, and stays with one that
///   is not done. Only after a whole lap without such a server does it ask all, and only those
///   answers count. In a large cluster, `martlet cluster apply` usually tells the end before that.
/// - Threads: a virtual one of its own, which asks while there is a previous ring.
public final class PreviousRings implements AutoCloseable {
  /// A server that left the ring is no longer waited for after this time without an answer.
  static final Duration GIVEN_UP = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(PreviousRings.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final int MAX_ANSWER = 8 << 20;
  private static final int SERVERS_IN_A_ROUND = 8;

  private final ClusterRings rings;
  private final HttpClient http;
  private final Timeouts timeouts;
  private final Timing clock;
  private final Thread thread;
  private final Map<Endpoint, Instant> silentSince = new HashMap<>();
  private final Map<String, Lap> laps = new HashMap<>();

  /// The answers of the present round, by ring; empty for a server that does not answer.
  private final Map<Endpoint, Optional<Map<String, ReplicationReport.RingState>>> answers =
      new HashMap<>();

  /// A walk through the servers of a ring that goes on from round to round.
  private static final class Lap {
    private int next;
    private int inARow;

    /// Whether all servers have been done, one after the other. Then a new lap begins.
    boolean advance(List<Endpoint> servers, Predicate<Endpoint> isDone) {
      for (int asked = 0; asked < SERVERS_IN_A_ROUND; asked++) {
        next %= servers.size();
        if (!isDone.test(servers.get(next))) {
          inARow = 0;
          return false;
        }
        next++;
        if (++inARow >= servers.size()) {
          inARow = 0;
          return true;
        }
      }
      return false;
    }
  }

  PreviousRings(ClusterRings rings, HttpClient http, BackendConfig config, Timing clock) {
    this.rings = rings;
    this.http = http;
    this.timeouts =
        new Timeouts(config.connectTimeout(), config.nodeTimeout(), config.nodeTimeout());
    this.clock = clock;
    this.thread = Thread.ofVirtual().name("previous-rings").unstarted(this::run);
  }

  /// Starts to watch the rings.
  public static PreviousRings start(
      ClusterRings rings, HttpClient http, BackendConfig config, Timing clock) {
    PreviousRings started = new PreviousRings(rings, http, config, clock);
    started.thread.start();
    return started;
  }

  /// The names under which servers report.
  private Map<String, RingHolder> byName() {
    Map<String, RingHolder> named = new HashMap<>(rings.ofObjectServers());
    named.put("account", rings.account());
    named.put("container", rings.container());
    return named;
  }

  private void run() {
    LoopTimer timer = clock.timer("previous-rings");
    while (true) {
      try {
        timer.await(INTERVAL);
        check();
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException | Error e) {
        LOG.error("cannot check which previous rings are still needed", e);
        FatalErrors.passOn(e);
      }
    }
  }

  /// Asks the servers once, for every ring that has a previous one.
  void check() {
    answers.clear();
    byName().forEach(this::check);
    if (byName().values().stream().allMatch(holder -> holder.previous().isEmpty())) {
      silentSince.clear();
    }
  }

  private void check(String name, RingHolder holder) {
    List<Ring> previous = holder.previous();
    Ring current = holder.current();
    if (previous.isEmpty() || !hasSettled(name, current, previous)) {
      return;
    }
    holder.arrived(previous);
    if (servers(current).stream().allMatch(server -> hasNoNewcomers(server, name))) {
      LOG.info("all data of ring {} is in its place", name);
      holder.settled(previous);
    }
  }

  private boolean hasNoNewcomers(Endpoint server, String name) {
    return says(server, name, ring -> !ring.newcomers()).orElse(false);
  }

  private boolean hasSettled(String name, Ring current, List<Ring> previous) {
    Set<Endpoint> servers = servers(current);
    boolean copies = previous.stream().anyMatch(before -> needsCopies(before, current));
    Predicate<Endpoint> isDone =
        server -> settled(server, name, current, previous, copies).orElse(false);
    if (!laps.computeIfAbsent(name, first -> new Lap()).advance(List.copyOf(servers), isDone)
        || !servers.stream().allMatch(isDone)) {
      return false;
    }
    Set<Endpoint> old = new HashSet<>();
    previous.forEach(ring -> old.addAll(servers(ring)));
    old.removeAll(servers);
    Set<Endpoint> silent = new HashSet<>();
    for (Endpoint server : old) {
      Optional<Boolean> answer = settled(server, name, current, previous, false);
      if (answer.isEmpty()) {
        silent.add(server);
      } else if (!answer.get()) {
        return false;
      }
    }
    return silent.stream().filter(this::isGivenUp).count() == silent.size()
        || previous.stream().noneMatch(ring -> haveMajority(silent, ring));
  }

  /// Whether these servers have most of the primaries of any partition.
  private static boolean haveMajority(Set<Endpoint> servers, Ring ring) {
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      List<RingDevice> primaries = ring.primaries(new PartitionId(partition));
      long theirs = primaries.stream().map(PreviousRings::server).filter(servers::contains).count();
      if (theirs > primaries.size() / 2) {
        return true;
      }
    }
    return false;
  }

  private static boolean needsCopies(Ring before, Ring current) {
    return current.replicaCount() > before.replicaCount()
        || before.devices().stream().anyMatch(device -> current.device(device.id()) == null);
  }

  private static Set<Endpoint> servers(Ring ring) {
    return ring.devices().stream().map(PreviousRings::server).collect(Collectors.toSet());
  }

  private static Endpoint server(RingDevice device) {
    return new Endpoint(device.ip(), device.port());
  }

  private boolean isGivenUp(Endpoint server) {
    Instant since = silentSince.computeIfAbsent(server, key -> WitnessedClock.latest(clock));
    return !since.plus(GIVEN_UP).isAfter(WitnessedClock.proven(clock));
  }

  /// Whether a server has moved all data of a ring; empty if it does not answer.
  ///
  /// @param compared whether it must also have compared its data with all peers
  private Optional<Boolean> settled(
      Endpoint server, String name, Ring current, List<Ring> previous, boolean compared) {
    return says(
        server,
        name,
        ring ->
            ring.version() == current.version()
                && (ring.held().isEmpty()
                    ? ring.settled() && (!compared || ring.complete())
                    : previous.stream()
                        .allMatch(before -> isOutvoted(server, ring.held(), before, current))));
  }

  /// Whether each of a server's devices had no vote for what it holds, or the primaries that have
  /// stayed were a majority. These know nothing of it.
  private static boolean isOutvoted(
      Endpoint server, Map<String, List<Integer>> held, Ring before, Ring current) {
    int finer = current.partPower() - before.partPower();
    for (Map.Entry<String, List<Integer>> holder : held.entrySet()) {
      for (int partition : holder.getValue()) {
        if (finer < 0 || partition < 0 || partition >= current.partitionCount()) {
          return false;
        }
        List<RingDevice> former = before.primaries(new PartitionId(partition >> finer));
        List<String> present =
            current.primaries(new PartitionId(partition)).stream().map(BackendNode::key).toList();
        long stayed = former.stream().map(BackendNode::key).filter(present::contains).count();
        if (stayed <= former.size() / 2
            && former.stream()
                .anyMatch(
                    one -> server(one).equals(server) && one.device().equals(holder.getKey()))) {
          return false;
        }
      }
    }
    return true;
  }

  /// Whether a server says this of a ring; empty if it does not answer. What is no whole report
  /// says nothing.
  private Optional<Boolean> says(
      Endpoint server, String name, Predicate<ReplicationReport.RingState> fact) {
    return answers
        .computeIfAbsent(server, this::ask)
        .map(rings -> Optional.ofNullable(rings.get(name)).filter(fact).isPresent());
  }

  private Optional<Map<String, ReplicationReport.RingState>> ask(Endpoint server) {
    try {
      Request request = Request.withoutBody("GET", ReplicationReport.ONLY_RINGS, new Headers());
      Response response = BlockingHandlers.await(http.send(server, request, timeouts).response());
      byte[] body = BlockingHandlers.await(Bodies.readAll(response.body(), MAX_ANSWER));
      silentSince.remove(server);
      return Optional.of(
          response.isSuccess() ? Json.read(body, ReplicationReport.class).rings() : Map.of());
    } catch (JacksonException e) {
      LOG.debug("the report of {} cannot be read", server, e);
      return Optional.of(Map.of());

    } catch (HttpFault e) {
      LOG.debug("{} does not tell whether its rings are settled", server, e);
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
