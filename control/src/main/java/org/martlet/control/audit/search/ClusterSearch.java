package org.martlet.control.audit.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.martlet.common.audit.AuditQuery;
import org.martlet.common.audit.AuditSearch;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Json;
import org.martlet.control.audit.search.AuditPage.Source;
import org.martlet.control.audit.search.FileSearch.Found;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import tools.jackson.core.JacksonException;

/// Merges the audit logs of this process and of all that the cluster's files name, and says whose
/// entries are missing. A process has several addresses, so it first asks each address who is
/// there.
public final class ClusterSearch implements AuditSearch {
  private static final String OWN = "this proxy";
  private static final Duration GREETING = Duration.ofSeconds(5);
  private static final Duration SEARCH = AuditPage.PATIENCE.plus(GREETING);
  private static final int AT_ONCE = 64;
  private static final int MAX_ANSWER = 8 * NewestEntries.MAX_CHARS;

  private final Cluster cluster;
  private final HttpClient client;
  private final AuditPage own;
  private final Semaphore running = new Semaphore(4);

  public ClusterSearch(Cluster cluster, HttpClient client, AuditPage own) {
    this.cluster = cluster;
    this.client = client;
    this.own = own;
  }

  @Override
  public Optional<Page> find(AuditQuery query) throws InterruptedException {
    if (!running.tryAcquire(GREETING.toSeconds(), TimeUnit.SECONDS)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Round(query).run());
    } finally {
      running.release();
    }
  }

  private List<Endpoint> servers() {
    return Stream.concat(
            cluster.proxies().stream(),
            cluster.inbox().rings().values().stream()
                .flatMap(ring -> ring.loaded().ring().devices().stream())
                .map(device -> new Endpoint(device.ip(), device.port())))
        .distinct()
        .sorted(Comparator.comparing(Endpoint::toString))
        .toList();
  }

  private final class Round {
    private final AuditQuery query;
    private final NewestEntries page;
    private final Set<String> processes = new HashSet<>();
    private final List<Asked> sources = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();

    Round(AuditQuery query) {
      this.query = query;
      this.page = new NewestEntries(query.before(), query.limit());
    }

    Page run() {
      Found late = new Found(List.of(), "", "its disk does not answer");
      CompletableFuture<Found> here =
          own.search(query).completeOnTimeout(late, SEARCH.toSeconds(), TimeUnit.SECONDS);
      meet(OWN, own.source());
      if (cluster.signs()) {
        searchOthers();
      } else {
        missing.add(new Missing("other servers", "they are only asked if backend_auth is hmac"));
      }
      add(OWN, here.join());
      Optional<String> next = Optional.of(page.next()).filter(position -> !position.isEmpty());
      return new Page(page.entries(), next, sources, missing);
    }

    private void searchOthers() {
      List<Endpoint> withFiles = new ArrayList<>();
      ask(
          servers(),
          AuditPage.SOURCE,
          GREETING,
          Source.class,
          (server, source) -> {
            if (meet(server.toString(), source) && source.files()) {
              withFiles.add(server);
            }
          });
      String target = AuditPage.ENTRIES + "?" + query.rawQuery();
      ask(withFiles, target, SEARCH, Found.class, (server, found) -> add(server.toString(), found));
    }

    /// @return whether the process is new
    private boolean meet(String server, Source source) {
      return processes.add(source.process())
          && sources.add(new Asked(server, source.host(), source.files(), source.receiver()));
    }

    private void add(String server, Found found) {
      page.endAt(found.next());
      found.entries().forEach(page::add);
      if (!found.fault().isEmpty()) {
        missing.add(new Missing(server, found.fault()));
      }
    }

    private <T> void ask(
        List<Endpoint> servers,
        String target,
        Duration patience,
        Class<T> type,
        BiConsumer<Endpoint, T> taker) {
      NodeClient nodes = NodeClient.over(client, cluster, patience);
      for (List<Endpoint> some : Lists.partition(servers, AT_ONCE)) {
        Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
        some.forEach(server -> calls.put(server, nodes.send(server, "GET", target)));
        // A silent server fails at the client's timeout, which leaves time to read the others.
        long end = System.nanoTime() + patience.multipliedBy(2).toNanos();
        calls.forEach(
            (server, call) ->
                read(server, NodeClient.await(call, end, MAX_ANSWER), type)
                    .ifPresent(value -> taker.accept(server, value)));
      }
    }

    private <T> Optional<T> read(Endpoint server, NodeClient.Answer answer, Class<T> type) {
      String fault = answer.fault();
      if (fault == null) {
        try {
          return Optional.of(Json.read(answer.body().getBytes(UTF_8), type));
        } catch (JacksonException e) {
          fault = "its answer could not be read; does it run another version?";
        }
      }
      missing.add(new Missing(server.toString(), fault));
      return Optional.empty();
    }
  }
}
