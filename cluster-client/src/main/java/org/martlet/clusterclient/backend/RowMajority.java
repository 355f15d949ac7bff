package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.martlet.clusterclient.backend.WithoutMajority.Work;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowReport;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;

/// The last step of every change of an object: sees to it that a majority of the container's
/// primaries has the row. Usually the object servers have done that, and this sends nothing.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: any; blocks.
public final class RowMajority implements Confirmation {
  private final BackendClient client;
  private final Function<ObjectPath, Placement> places;
  private final WithoutMajority withoutMajority;
  private final UnansweredRequests abandoned = new UnansweredRequests();
  private final LongAdder sent = new LongAdder();

  /// @param places where containers belong
  RowMajority(
      BackendClient client,
      Function<ObjectPath, Placement> places,
      WithoutMajority withoutMajority) {
    this.client = client;
    this.places = places;
    this.withoutMajority = withoutMajority;
  }

  /// How many changes needed their rows sent from here.
  public long sent() {
    return sent.sum();
  }

  /// If no response has a row, there is nothing to see to: listings do not show the change. A
  /// refusal has the row of the later write, which stands for this one.
  @Override
  public Result confirm(BackendRequest change, Collection<Headers> responses)
      throws InterruptedException {
    if (responses.stream().noneMatch(RowReport::isIn)) {
      return Result.CONFIRMED;
    }
    ObjectPath object = change.path();
    ObjectPath container = new ObjectPath(object.account(), object.container(), null);
    Placement placement = places.apply(container);
    Map<String, Standing> holders = new HashMap<>();
    for (Headers response : responses) {
      RowReport.takenBy(response).forEach(device -> holders.put(device, Standing.VOTER));
    }
    if (placement.electorate().isHeard(holders)) {
      return Result.CONFIRMED;
    }
    sent.increment();
    int policy = Integer.parseInt(change.headers().getOr(BackendHeaders.POLICY_INDEX, "0"));
    RowUpdate update = new RowUpdate(container, rows(object, policy, responses));
    RowCalls calls = new RowCalls(client, placement.hash(), update, change.transactionId());
    RowRound round = new RowRound(calls, placement, holders, abandoned, client.clock());
    if (round.run(patience(policy)) || withoutMajority.goesOn(policy, Work.LISTING)) {
      return Result.CONFIRMED;
    }
    return round.lacksSpace() ? Result.FULL : Result.UNCONFIRMED;
  }

  private static List<ListingRow> rows(
      ObjectPath object, int policy, Collection<Headers> responses) {
    String name = Objects.requireNonNull(object.object());
    return responses.stream()
        .flatMap(response -> RowReport.row(response, name, policy).stream())
        .distinct()
        .toList();
  }

  /// A write that will be acknowledged anyway gives up on silent devices sooner.
  private Duration patience(int policy) {
    BackendConfig config = client.config();
    return withoutMajority.isStrong(policy) ? config.nodeTimeout() : config.patience();
  }

  /// Whether a majority of a container's primaries has taken rows that no object server sends.
  public boolean store(RowUpdate update, String transactionId) throws InterruptedException {
    Placement placement = places.apply(update.container());
    RowCalls calls = new RowCalls(client, placement.hash(), update, transactionId);
    return new RowRound(calls, placement, new HashMap<>(), abandoned, client.clock())
        .run(client.config().nodeTimeout());
  }
}
