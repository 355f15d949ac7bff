package org.martlet.clusterclient.backend;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.RemovalIntent;

/// The requests of services, and those about their [RemovalIntent]. They go to the primaries by all
/// rings at once, and never to a handoff.
///
/// - Source: `docs/adr/0070-services-remove-what-they-judged.md`.
/// - Threads: any; blocks.
public record PrimaryRounds(StorageCluster cluster, Placement placement) {
  /// The command that carries intents. It asks for no promise.
  private static final DeviceCommand LOOK = new DeviceCommand.Claim(Optional.empty(), false, false);

  /// The request that stores an intent.
  ///
  /// @param change of the same object; it gives its clock
  public BackendRequest storing(RemovalIntent intent, BackendRequest change) {
    BackendRequest request =
        BackendRequest.of(
            LOOK.at(CommandCodec.clock(change.headers())),
            change.path(),
            cluster.policy(change),
            change.transactionId());
    intent.write(request.headers().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true"));
    return request;
  }

  /// Sends a request to the primaries that have not agreed yet.
  ///
  /// @param agreed the answers of the others, with which the result begins
  public List<BackendAnswer> send(
      BackendRequest request, List<BackendAnswer> agreed, Predicate<BackendAnswer> agrees)
      throws InterruptedException {
    List<BackendNode> others = new ArrayList<>(placement.members());
    agreed.forEach(answer -> answer.node().ifPresent(others::remove));
    UnaryOperator<List<BackendAnswer>> all =
        more -> Stream.concat(agreed.stream(), more.stream()).toList();
    return all.apply(ask(others, request, more -> isMajority(all.apply(more), agrees)));
  }

  private List<BackendAnswer> ask(
      List<BackendNode> nodes, BackendRequest request, Predicate<List<BackendAnswer>> enough)
      throws InterruptedException {
    BackendConfig config = cluster.config();
    return new AllAnswers(cluster.client(), placement.members(), request)
        .from(nodes, new AllAnswers.Patience(config.nodeTimeout(), enough, config::grace));
  }

  /// Whether the electorate is heard among some of the answers.
  public boolean isMajority(List<BackendAnswer> answers, Predicate<BackendAnswer> which) {
    return ExclusiveWrites.isHeard(placement.electorate(), answers, which);
  }

  /// Makes sure that no device has carried out the removal, or ever will. That takes all primaries.
  ///
  /// @return false if the version may still go
  @CanIgnoreReturnValue
  public boolean withdraw(RemovalIntent intent, BackendRequest change) throws InterruptedException {
    boolean isWithdrawn =
        ask(placement.members(), storing(intent.withdrawn(), change), some -> false).stream()
            .allMatch(answer -> answer.isSuccess() || answer.status() == 410);
    if (isWithdrawn) {
      clear(intent, change);
    }
    return isWithdrawn;
  }

  /// Spares later changes of the version the withdrawal.
  public void clear(RemovalIntent intent, BackendRequest change) throws InterruptedException {
    ask(
        placement.members(),
        storing(intent.cleared(), change),
        some -> isMajority(some, BackendAnswer::isSuccess));
  }

  /// Withdraws the intents that devices have told a client's change of.
  ///
  /// @return whether no removal by a service can undo the change
  boolean secure(BackendRequest change, Collection<Headers> answers) throws InterruptedException {
    Set<RemovalIntent> withdrawn = new HashSet<>(0);
    for (Headers answer : answers) {
      Optional<RemovalIntent> intent = RemovalIntent.in(answer);
      if (intent.isPresent() && withdrawn.add(intent.get()) && !withdraw(intent.get(), change)) {
        return false;
      }
    }
    return true;
  }
}
