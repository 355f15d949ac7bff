package org.martlet.control.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Member;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;

/// Reads and changes the cluster's record, through any machine that answers.
///
/// - Errors: a [UserMistake].
/// - Threads: one; blocks.
public final class LayoutStore {
  /// How long the cluster may be unable to decide: a new disk does not vote at once.
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Duration ANSWER = Duration.ofSeconds(15);
  private static final int LONGEST_PAUSE_MILLIS = 400;

  private final Cluster cluster;
  private final NodeClient client;
  private final LayoutCopies copies;
  private final boolean forced;
  private final List<Endpoint> preferred = new ArrayList<>();

  /// The cluster cannot give or take the record now. It is worth waiting if a server was heard.
  private static final class Unavailable extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Cause cause;

    Unavailable(String why, Cause cause) {
      super(why);
      this.cause = cause;
    }
  }

  private enum Cause {
    SILENCE,
    NO_MAJORITY,
    RIVALS
  }

  /// Whether a call has failed for lack of a majority, and not because a majority has refused.
  static boolean lacksMajority(UserMistake failure) {
    return failure.getCause() instanceof Unavailable e && e.cause != Cause.RIVALS;
  }

  public LayoutStore(Cluster cluster, NodeClient client) {
    this(cluster, client, false);
  }

  private LayoutStore(Cluster cluster, NodeClient client, boolean forced) {
    this.cluster = cluster;
    this.client = client;
    this.copies = new LayoutCopies(cluster, client);
    this.forced = forced;
  }

  /// For a cluster that has lost a majority for good: the newest copy counts as the record, and
  /// changes go only to the copies. Nothing excludes a rival.
  public LayoutStore withoutMajority() {
    return new LayoutStore(cluster, client, true);
  }

  /// Also asks these proxies, first.
  public void prefer(List<Endpoint> proxies) {
    preferred.addAll(proxies);
  }

  /// The newest record.
  public Layout read() {
    return find().orElseThrow(LayoutStore::none);
  }

  /// The newest record; empty if the cluster has none.
  public Optional<Layout> find() {
    return patiently(this::fetch);
  }

  /// Changes the record unless somebody else has changed it meanwhile, and else tries again. Then
  /// gives it to all machines that answer; the others fetch it later.
  ///
  /// @param change may be called several times, also with a record that has the change already; its
  ///     [IllegalArgumentException] is the user's mistake
  public Layout change(UnaryOperator<Layout> change) {
    return update(known -> change.apply(known.orElseThrow(LayoutStore::none)));
  }

  /// Stores a record, also if there is none yet.
  public Layout update(Function<Optional<Layout>, Layout> change) {
    Layout stored = patiently(() -> tryOnce(change));
    copies.spread(stored);
    return stored;
  }

  private Layout tryOnce(Function<Optional<Layout>, Layout> change) {
    Optional<Layout> before = fetch();
    Layout after;
    try {
      after = change.apply(before);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
    long revision = before.map(Layout::revision).orElse(0L);
    if (before.isPresent() && LayoutFormat.same(before.get(), after.withRevision(revision))) {
      return before.get();
    }
    Layout next = after.withRevision(revision + 1);
    int bytes = LayoutFormat.write(next).length;
    if (bytes > LayoutFormat.MAX_BYTES) {
      throw new UserMistake(
          "the cluster layout would have %s, and machines read at most %s: choose fewer replicas or policies"
              .formatted(Words.size(bytes), Words.size(LayoutFormat.MAX_BYTES)));
    }
    if (!forced) {
      SealedLayout sealed = SealedLayout.of(next, cluster.ringSeal());
      if (ask("PUT", sealed.headers(), sealed.content()).status() == 409) {
        throw new Unavailable("other commands keep changing it", Cause.RIVALS);
      }
    }
    return next;
  }

  private Optional<Layout> fetch() {
    if (forced) {
      Optional<Layout> here = cluster.layoutCopy().reload();
      return copies.newest(servers(), here.map(Layout::revision).orElse(0L)).or(() -> here);
    }
    NodeClient.Reply reply = ask("GET", new Headers(), new byte[0]);
    try {
      return reply.status() == 204
          ? Optional.empty()
          : Optional.of(new SealedLayout(reply.headers(), reply.body()).open(cluster.ringSeal()));
    } catch (IllegalArgumentException e) {
      throw new UserMistake("the cluster layout cannot be read: " + e.getMessage(), e);
    }
  }

  /// The answer of the first server that can decide.
  private NodeClient.Reply ask(String method, Headers headers, byte[] content) {
    Map<Endpoint, NodeClient.Reply> faults = new LinkedHashMap<>();
    for (Endpoint server : servers()) {
      NodeClient.Reply reply =
          NodeClient.reply(
              client.send(server, method, LayoutPage.STORED, headers, content),
              System.nanoTime() + ANSWER.toNanos(),
              LayoutFormat.MAX_BYTES);
      if (reply.fault() == null || reply.status() == 409) {
        preferred.remove(server);
        preferred.addFirst(server);
        return reply;
      }
      if (reply.status() == LayoutPage.FULL) {
        throw new UserMistake(
            "the cluster layout cannot be changed: its disks are full, even their reserve. Remove"
                + " files that are not Martlet's from the disks that martlet status names, or make"
                + " their file systems larger. Then run this command again");
      }
      if (reply.status() != LayoutPage.NO_PROXY) {
        faults.put(server, reply);
      }
    }
    if (faults.isEmpty()) {
      throw new Unavailable(
          "no proxy is known: name them in proxies of cluster.toml", Cause.SILENCE);
    }
    throw new Unavailable(
        faults.entrySet().stream()
            .map(fault -> "\n  " + fault.getKey() + ": " + fault.getValue().fault())
            .collect(Collectors.joining()),
        faults.values().stream().anyMatch(reply -> reply.status() == 503)
            ? Cause.NO_MAJORITY
            : Cause.SILENCE);
  }

  private List<Endpoint> servers() {
    return Stream.of(
            preferred.stream(),
            cluster.layout().stream().flatMap(l -> l.living().stream()).map(Member::endpoint),
            cluster.separateProxies().stream())
        .flatMap(servers -> servers)
        .distinct()
        .toList();
  }

  private <T> T patiently(Supplier<T> attempt) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return attempt.get();
      } catch (Unavailable e) {
        if (e.cause == Cause.SILENCE || System.nanoTime() - deadline > 0) {
          throw new UserMistake(
              "the cluster layout is unavailable: "
                  + e.getMessage()
                  + "\nStart the machines that are down; martlet cluster restore brings one back from"
                  + " its disks. If most are gone for good, with their disks: martlet cluster"
                  + " remove --dead --force MACHINE..., then martlet cluster apply --force",
              e);
        }
      }
      Pause.of(Duration.ofMillis(ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MILLIS)));
    }
  }

  private static UserMistake none() {
    return new UserMistake(
        "this cluster has no record of its machines, since its rings were made by hand:"
            + " martlet cluster adopt makes one");
  }
}
