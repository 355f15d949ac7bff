package org.martlet.clusterclient.lease;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import com.google.common.primitives.Bytes;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingReplicas.Changed;
import org.martlet.clusterclient.backend.ListingServers.Ask;
import org.martlet.clusterclient.backend.ListingServers.Deleter;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.FinalDeletion;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Sleeper;

/// Deletes containers so that no write to them is acknowledged that the deletion has not seen.
///
/// The deleter marks the container as closing, waits until no lease lacks the mark, and only then
/// looks for rows. A writer looks at its lease once its row is on a majority. So either the deleter
/// sees the row, or the writer sees the mark, and waits for the verdict.
///
/// Anybody who has waited too long takes over with a higher [ClosingBallot]. As in Disk Paxos
/// (Gafni and Lamport, 2003), each ballot writes its mark, reads, writes its verdict, and reads
/// again; a verdict holds if no higher mark has come by then. A ballot repeats a deletion that it
/// finds proposed, since that may hold. So a deleter that was only paused does no harm.
///
/// - Source: `docs/adr/0024-settings-are-leased.md`.
/// - Threads: any; blocks.
final class ContainerDeletion {
  /// How long a ballot may keep its mark. Its owner waits for leases first.
  private static final Duration PATIENCE = Leases.TERM.plusSeconds(1);

  private static final Duration LONGEST_WAIT = PATIENCE.multipliedBy(5);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);
  private static final int MAX_BALLOTS = 4;

  /// A deletion is this many ticks after its ballot at least, so that it removes rivals' marks.
  private static final int ROOM = 1000;

  private static final int MAX_PAGE_BYTES = 1 << 20;

  private final ListingReplicas replicas;
  private final MergedSettings settings;
  private final LeaseWaits leases;
  private final AccountRows account;
  private final Set<Integer> policies;
  private final Sleeper pause;
  private final Supplier<String> ids;

  /// @param policies the indexes of all storage policies
  /// @param ids of ballots
  ContainerDeletion(
      ListingReplicas replicas,
      LeaseWaits leases,
      AccountRows account,
      Set<Integer> policies,
      Sleeper pause,
      Supplier<String> ids) {
    this.replicas = replicas;
    this.settings = new MergedSettings(replicas);
    this.leases = leases;
    this.account = account;
    this.policies = policies;
    this.pause = pause;
    this.ids = ids;
  }

  /// Waits until no deletion is under way.
  ///
  /// @param found settings that were just read
  /// @return these if they have no mark, else later ones without a lease
  Settings settled(ObjectPath path, Settings found) throws InterruptedException {
    Settings seen = found;
    Duration waited = Duration.ZERO;
    Duration due = PATIENCE;
    while (seen.isConfirmed() && ClosingBallot.in(seen).isPresent()) {
      if (waited.compareTo(LONGEST_WAIT) >= 0) {
        return seen.on(Settings.Basis.MINORITY);
      }
      Optional<ClosingBallot> leader = ClosingBallot.in(seen);
      if (waited.compareTo(due) >= 0) {
        takeOver(path, seen);
        due = waited.plus(PATIENCE);
      } else {
        Duration next = Comparators.min(Comparators.max(waited, FIRST_PAUSE), LONGEST_PAUSE);
        pause.sleep(next);
        waited = waited.plus(next);
      }
      seen = settings.read(path);
      seen = seen.isConfirmed() ? seen.on(Settings.Basis.UNLEASED) : seen;
      if (!ClosingBallot.in(seen).equals(leader)) {
        due = waited.plus(PATIENCE);
      }
    }
    return seen;
  }

  private void takeOver(ObjectPath path, Settings marked) throws InterruptedException {
    ClosingBallot ballot = ClosingBallot.above(marked, ids.get());
    if (store(path, ballot, ballot.closing())) {
      Settings seen = settings.read(path);
      if (ballot.leads(seen)) {
        decide(path, ballot, ClosingBallot.proposalIn(seen));
      }
    }
  }

  /// @return 204, 404, 409 if it is not empty, or the status of a failure
  int delete(ObjectPath path, Deleter deleter) throws InterruptedException {
    return delete(path, deleter, settled(path, settings.read(path)));
  }

  /// @param known settings without a mark, read or under a lease during this request. If they have
  ///     missed a ballot, the first attempt loses, and the next one reads.
  int delete(ObjectPath path, Deleter deleter, Settings known) throws InterruptedException {
    Set<Timestamp> proposed = new HashSet<>();
    Settings open = known;
    Timestamp life = ListingHead.of(open).deleted();
    for (int ballots = 0; open.isConfirmed(); ballots++) {
      ListingHead head = ListingHead.of(open);
      if (!open.exists() || head.deleted().isAfter(life)) {
        // Whoever has deleted it may not have told the account yet.
        boolean isListedRight =
            !FinalDeletion.is(head.deleted()) || isDone(account.send(path, head));
        return !isListedRight ? 503 : proposed.contains(head.deleted()) ? 204 : 404;
      }
      Rows rows = rows(path, Set.of(head.policy().orElse(0)));
      if (rows == Rows.SOME || ballots == MAX_BALLOTS) {
        return rows == Rows.SOME ? 409 : 503;
      }
      OptionalInt status =
          rows == Rows.NONE ? attempt(path, open, deleter, proposed) : OptionalInt.empty();
      if (status.isPresent()) {
        return status.getAsInt();
      }
      open = settled(path, settings.read(path));
    }
    return 503;
  }

  /// @param proposed gets the clock of the deletion, if this ballot proposes one
  /// @return empty if the result is up to others
  private OptionalInt attempt(
      ObjectPath path, Settings open, Deleter deleter, Set<Timestamp> proposed)
      throws InterruptedException {
    ClosingBallot ballot = ClosingBallot.above(open, ids.get());
    Changed marked = settings.store(path, leases.named(ballot.closing()), ballot.clock());
    if (!isOnMajority(path, marked)) {
      return marked.result().status() == 507 ? OptionalInt.of(507) : OptionalInt.empty();
    }
    deleter.endLease().run();
    leases.after(path, marked);
    Settings seen = settings.read(path);
    if (!ballot.leads(seen)) {
      return OptionalInt.empty();
    }
    Optional<Timestamp> deletion = ClosingBallot.proposalIn(seen);
    Rows rows = deletion.isPresent() ? Rows.UNKNOWN : rows(path, policies);
    if (rows == Rows.NONE) {
      long after = Timestamp.max(ballot.clock(), ClosingBallot.lastChangeIn(seen)).ticks();
      Timestamp earliest = Timestamp.ofTicks(after + ROOM);
      Timestamp moment = Timestamp.max(deleter.clock().get(), earliest);
      deletion = Optional.of(FinalDeletion.at(moment, ballot.id().hashCode()));
      proposed.add(deletion.get());
    }
    OptionalInt status = decide(path, ballot, deletion);
    boolean isOwn = rows == Rows.SOME || deletion.filter(proposed::contains).isPresent();
    return isOwn ? status : OptionalInt.empty();
  }

  /// The second half of a ballot.
  ///
  /// @param deletion empty to open the container again
  /// @return 204 if it is deleted, 409 if it is open again, empty if that is not certain
  @CanIgnoreReturnValue
  private OptionalInt decide(ObjectPath path, ClosingBallot ballot, Optional<Timestamp> deletion)
      throws InterruptedException {
    if (!store(path, ballot, ballot.verdict(deletion))) {
      return OptionalInt.empty();
    }
    Settings seen = settings.read(path);
    if (!ballot.leads(seen)) {
      return OptionalInt.empty();
    }
    if (deletion.isPresent()) {
      return carryOut(path, ListingHead.of(seen), deletion.get());
    }
    return store(path, ballot, ballot.open()) ? OptionalInt.of(409) : OptionalInt.empty();
  }

  /// No lease lacks the mark, and none with it is kept, so this need not wait.
  private OptionalInt carryOut(ObjectPath path, ListingHead last, Timestamp deletion)
      throws InterruptedException {
    Headers headers = Headers.of(BackendHeaders.TIMESTAMP, deletion.internal());
    headers.set(BackendHeaders.TELLS_ACCOUNT, "true");
    int status = replicas.change(new Ask("DELETE", path, "", headers, "-")).status();
    if (status != 204) {
      return OptionalInt.empty();
    }
    int told = account.send(path, last.put(), deletion, last.policy().orElse(0));
    return OptionalInt.of(isDone(told) ? 204 : 503);
  }

  /// An account that is gone lists nothing.
  private static boolean isDone(int statusOfAccount) {
    return statusOfAccount < 500;
  }

  /// A majority on one machine is enough. A mark that has reached it must be able to go again.
  private boolean store(ObjectPath path, ClosingBallot ballot, Headers entry)
      throws InterruptedException {
    Ask ask = MergedSettings.storing(path, entry, ballot.clock());
    Changed changed = settings.change(ask);
    Electorate electorate = replicas.electorate(path);
    Predicate<Map<String, Response>> isTaken =
        some ->
            electorate.isHeard(
                Maps.transformValues(
                    Maps.filterValues(some, Response::isSuccess),
                    one -> Standing.of(one.headers())));
    return settings.isHeard(path, changed)
        && (changed.result().isSuccess() || isTaken.test(replicas.survey(ask, isTaken)));
  }

  /// Under `available`, a change also succeeds without a majority. That will not do here.
  private boolean isOnMajority(ObjectPath path, Changed changed) {
    return changed.result().isSuccess() && settings.isHeard(path, changed);
  }

  private enum Rows {
    NONE,
    SOME,
    UNKNOWN
  }

  /// Whether a majority lists an object, a version or a delete marker in one of these policies.
  private Rows rows(ObjectPath path, Set<Integer> indexes) throws InterruptedException {
    for (int policy : indexes) {
      Headers headers = Headers.of(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
      headers.set(BackendHeaders.POLICY_INDEX, policy);
      Ask first = new Ask("GET", path, "format=json&versions=true&limit=1", headers, "-");
      Rows rows = rowsIn(replicas.read(first, true));
      if (rows != Rows.NONE) {
        return rows;
      }
    }
    return Rows.NONE;
  }

  private static Rows rowsIn(Response page) throws InterruptedException {
    if (!page.isSuccess()) {
      page.body().close();
      return Rows.UNKNOWN;
    }
    try {
      byte[] json = new BlockingBody(page.body()).readAll(MAX_PAGE_BYTES);
      return Bytes.contains(json, (byte) '{') ? Rows.SOME : Rows.NONE;
    } catch (HttpFault e) {
      return Rows.UNKNOWN;
    }
  }
}
