package org.martlet.control.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Pending;

/// Asks a cluster whether a machine may stop.
///
/// - Threads: one; blocks.
public record StopCheck(Cluster cluster, NodeClient client, Candidate machine) {
  /// The fewest machines that can do without one of them.
  private static final int REDUNDANT = 3;

  private static final int MAX_ANSWER = 1 << 16;

  public Verdict look() {
    return judge(ask());
  }

  private Map<Endpoint, Report> ask() {
    Map<Endpoint, Report> reports =
        Report.ask(client, Quorum.servers(Quorum.of(cluster)), Report.Page.values());
    reports.putAll(Report.ask(client, proxiesAlone(reports), Report.Page.PEERS));
    return reports;
  }

  private Verdict judge(Map<Endpoint, Report> reports) {
    Verdict verdict = new StopRule(machine, Quorum.of(cluster), reports).verdict();
    return verdict.answer() == Verdict.Answer.NEVER && isGrowing()
        ? new Verdict(
            Verdict.Answer.NOT_NOW,
            List.of("the other machines do not have their share yet: martlet cluster apply"))
        : verdict;
  }

  /// The proxies that share no process with a storage server of the rings.
  private List<Endpoint> proxiesAlone(Map<Endpoint, Report> storage) {
    List<Endpoint> proxies = new ArrayList<>(cluster.separateProxies());
    cluster.layout().stream()
        .flatMap(layout -> layout.living().stream())
        .filter(member -> !storage.containsKey(member.endpoint()))
        .forEach(member -> proxies.add(member.endpoint()));
    return proxies;
  }

  private boolean isGrowing() {
    return cluster
        .layout()
        .filter(layout -> layout.living().size() >= REDUNDANT)
        .filter(layout -> !Pending.of(layout).lines().isEmpty())
        .isPresent();
  }

  /// Like [#look], but unless the machine must wait, it counts as away for others from now on.
  ///
  /// It reserves before the look that decides. So of two machines that try at once, at least one
  /// sees the other's reservation, and takes its own back.
  public Verdict reserve() {
    Verdict first = look();
    if (first.mustWait()) {
      return first;
    }
    tell("PUT");
    Map<Endpoint, Report> reports = ask();
    Verdict second =
        reports.entrySet().stream()
                .filter(one -> machine.servers().contains(one.getKey()))
                .anyMatch(one -> one.getValue().whyAway().isEmpty())
            ? new Verdict(Verdict.Answer.NOT_NOW, List.of("it has not taken the reservation"))
            : judge(reports);
    if (second.mustWait()) {
      tell("DELETE");
    }
    return second;
  }

  /// The next look shows the result.
  private void tell(String method) {
    long deadline = System.nanoTime() + Report.PATIENCE.toNanos();
    machine.servers().stream()
        .map(server -> client.send(server, method, PeersPage.RESERVATION))
        .toList()
        .forEach(call -> NodeClient.reply(call, deadline, MAX_ANSWER));
  }
}
