package org.martlet.clusterclient.listing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.Members;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.exchange.RowExchange;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.runtime.Failures;

/// Makes a page that a majority has, although its replicas differ: brings the rows of its span from
/// the others to one of them, takes the page from that one, and brings its rows to the others.
///
/// The first step gives the page every change that was acknowledged before the read. The last one
/// lets every later read find what the page shows. No step waits for replicas to become equal, so
/// constant writes do not prolong it. A full replica cannot be the source unless it lacks nothing,
/// and the last step does without it.
///
/// A replica that has only the mark of a deletion tells of it once it is sent the deleted row
/// (ADR 9). So if the last step has met rows that old, all three are repeated.
///
/// - Bounds: those of a [RowExchange], one at a time.
/// - Threads: one, which is blocked.
final class Reconciliation {

  private final Members members;
  private final Poll poll;
  private final RowExchange.Terms terms;
  private final Duration patience;

  /// The replica that gives the page.
  private Reply source;

  /// Those that make a majority together with it.
  private final List<Reply> others;

  /// Whether the last exchange has ended because its receiver is full.
  private boolean metFull;

  private final Timestamp reclaimedBefore;

  /// Whether the others may have deleted a row of the source, and kept only a mark of that.
  private boolean metOldRow;

  /// @param poll has heard a majority
  /// @param patience for each answer
  Reconciliation(
      Members members,
      Poll poll,
      RowExchange.Terms terms,
      Timestamp reclaimedBefore,
      Duration patience) {
    this.reclaimedBefore = reclaimedBefore;
    this.members = members;
    this.poll = poll;
    this.terms = terms;
    this.patience = patience;
    this.others = majority(members.placement().electorate(), poll);
    this.source = others.removeFirst();
  }

  /// As few as will do, the one with the latest rows first: then the fewest rows move. Those that
  /// have failed in an earlier attempt are the first to be left out.
  private static List<Reply> majority(Electorate electorate, Poll poll) {
    List<Reply> chosen = new ArrayList<>(poll.replies());
    Comparator<Reply> latestFirst = Comparator.comparing(Reply::weight).reversed();
    chosen.sort(Comparator.comparing(poll::hasFailed).thenComparing(latestFirst));
    for (int i = chosen.size() - 1; i > 0; i--) {
      Reply spare = chosen.remove(i);
      if (!electorate.isHeard(Reply.standings(chosen))) {
        chosen.add(i, spare);
      }
    }
    chosen.sort(latestFirst);
    return chosen;
  }

  /// Merged deletions make a page reach further, so its span is known only afterwards. If that
  /// happens twice, the span is opened on that side: it cannot grow there any more.
  ///
  /// @param expected the span of an earlier page
  /// @return empty if a device has failed, or the time is over
  Optional<Reply> run(RowSpan expected) throws InterruptedException {
    Optional<Reply> page = fromSource(expected);
    for (int turn = 0; page.isEmpty() && metFull && turn < others.size(); turn++) {
      others.add(source);
      source = others.removeFirst();
      page = fromSource(expected);
    }
    return page;
  }

  private Optional<Reply> fromSource(RowSpan expected) throws InterruptedException {
    RowSpan span = expected;
    Optional<RowSpan> offered = Optional.empty();
    for (int round = 0; gather(span); round++) {
      Optional<Reply> page =
          poll.pageFrom(source.node(), patience).filter(reply -> !reply.hasLeft());
      if (page.isEmpty()) {
        poll.failed(source.node(), "it gave no page");
        break;
      }
      RowSpan needed = page.get().proof().span().orElse(span);
      RowSpan both = span.with(needed);
      if (both.equals(span) || others.stream().allMatch(other -> other.isLevelWith(source))) {
        metOldRow = false;
        if (!spread(page.get(), needed)) {
          break;
        }
        if (!metOldRow
            || offered.filter(before -> before.with(needed).equals(before)).isPresent()) {
          return page;
        }
        offered = Optional.of(needed);
      }
      span = round == 0 ? both : opened(span, both);
    }
    return Optional.empty();
  }

  private static RowSpan opened(RowSpan span, RowSpan grown) {
    return new RowSpan(
        span.after().equals(grown.after()) ? span.after() : "",
        span.to().equals(grown.to()) ? span.to() : "");
  }

  private boolean gather(RowSpan span) {
    return others.stream()
        .allMatch(other -> other.isLevelWith(source) || bring(other, source, span));
  }

  private boolean spread(Reply page, RowSpan span) {
    return others.stream()
        .allMatch(other -> other.isLevelWith(page) || bring(source, other, span) || metFull);
  }

  private boolean bring(Reply from, Reply to, RowSpan span) {
    RowExchange exchange =
        new RowExchange(
            terms,
            members.rows(from.node(), patience),
            members.rows(to.node(), patience),
            members.placement().hash());
    metFull = false;
    try {
      RowExchange.Outcome outcome = exchange.thereOnly(span);
      metOldRow |= exchange.hasDifferedBefore(reclaimedBefore);
      metFull = outcome == RowExchange.Outcome.PEER_FULL;
      if (outcome == RowExchange.Outcome.SAME) {
        return true;
      }
      poll.failed(to.node(), "the exchange of rows ended as " + outcome);
    } catch (ReplicaFault e) {
      poll.failed(to.node(), Failures.withCauses(e));
    } catch (LocalFault e) {
      poll.failed(from.node(), Failures.withCauses(e));
    }
    return false;
  }
}
