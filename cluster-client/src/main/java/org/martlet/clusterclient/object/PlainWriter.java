package org.martlet.clusterclient.object;

import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.martlet.clusterclient.backend.Attempt;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.LatestClocks;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.UploadFanout;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.clusterclient.quorum.MajorityRule;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.clusterclient.quorum.WriteRules.Conflicts;
import org.martlet.clusterclient.quorum.WriteRules.Missing;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.RemovalIntent;
import org.martlet.common.runtime.TimestampSource;

/// Gives changes without a condition their clocks, so that each comes after all writes that have
/// ended before it began.
///
/// A change is *tentative* if it has this proxy's time: devices refuse it if they have anything
/// later, and it may be sent again. Otherwise its clock is above all that a majority has shown, and
/// it is sent once, unless a device has promised a later clock to an exclusive write.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: any; blocks.
public final class PlainWriter {
  /// How often a change asks for a promise of its own.
  private static final int CLAIMS = 8;

  private final StorageCluster cluster;
  private final LatestClocks clocks;
  private final TimestampSource timestamps;
  private final int rounds;

  /// @param rounds how often a change is sent at most
  public PlainWriter(StorageCluster cluster, TimestampSource timestamps, int rounds) {
    this.cluster = cluster;
    this.clocks = cluster.latestClocks();
    this.timestamps = timestamps;
    this.rounds = rounds;
  }

  /// Prepares a change. Asks for the clocks of the name first, if a tentative change would not do.
  ///
  /// @param event what devices store with the change
  /// @throws Refusal `UNAVAILABLE` if no majority answers, and the policy needs one
  public Write begin(Target target, DeviceCommand command, Optional<String> event)
      throws InterruptedException, Refusal {
    return begin(target, command, event, Optional.empty());
  }

  /// The same for a change whose clocks may have a herald. That blocks, so no round can follow
  /// another within a request: the change asks for the clocks first.
  public Write begin(
      Target target, DeviceCommand command, Optional<String> event, Optional<Herald> herald)
      throws InterruptedException, Refusal {
    Write write = new Write(target, command, event, herald);
    if (!write.needsClocks()) {
      return write;
    }
    WithoutMajority without = cluster.withoutMajority();
    boolean isStrong = without.isStrong(target.policy());
    Optional<Timestamp> latest = clocks.ask(write.placement, write.question(), isStrong);
    if (latest.isEmpty() && isStrong) {
      without.goesOn(target.policy(), WithoutMajority.Work.WRITE);
      throw Refusal.unavailable("no majority tells the object's latest clock");
    }
    latest.ifPresent(write::raise);
    return write;
  }

  /// Prepares a change of what a majority has just shown.
  ///
  /// @param latest the latest clock of that
  public Write above(Timestamp latest, Target target, DeviceCommand command) {
    Write write = new Write(target, command, Optional.empty(), Optional.empty());
    write.raise(latest);
    return write;
  }

  /// Prepares a copy of another store's record. It is sent once with its clock, passes promises,
  /// and counts only primaries. It is done also where a device has it already, or something later.
  public Write copy(
      Timestamp clock, Target target, DeviceCommand command, Optional<Herald> herald) {
    Write write = new Write(target, command, Optional.empty(), herald);
    write.change = command.at(clock);
    write.isCopy = true;
    return write;
  }

  /// Prepares a change that every later clock beats, whichever arrives first. It is sent once.
  public Write asOf(Timestamp clock, Target target, DeviceCommand command, Optional<String> event) {
    Write write = new Write(target, command, event, Optional.empty());
    write.change = command.at(clock).withEvent(event);
    return write;
  }

  /// One change of one object.
  public final class Write {
    private final Target target;
    private final Placement placement;
    private final Optional<Herald> herald;
    private volatile DeviceChange change;
    private boolean isCopy;
    private Optional<Timestamp> intentsAfter = Optional.empty();

    private Write(
        Target target, DeviceCommand command, Optional<String> event, Optional<Herald> herald) {
      this.herald = herald;
      this.target = target;
      this.placement = cluster.place(target.path(), target.policy());
      Timestamp now =
          target.floor().ticks() == 0 ? timestamps.next() : timestamps.nextAfter(target.floor());
      this.change =
          command
              .at(command.addsVersion() ? target.unique(now) : now)
              .withEvent(event)
              .withTentative(true)
              .withHeedsPromises(
                  command instanceof DeviceCommand.Put || command instanceof DeviceCommand.Delete);
    }

    /// The clock with which it was last sent.
    public Timestamp at() {
      return change.at();
    }

    /// Makes it fail if a service hides the version that a read has just shown as the current one.
    public void expectCurrent(ObjectHead seen) {
      intentsAfter =
          Optional.of(
              RemovalIntent.in(seen.attributes())
                  .filter(RemovalIntent::isCleared)
                  .map(RemovalIntent::clock)
                  .orElse(seen.data()));
    }

    private BackendRequest request() {
      BackendRequest request = target.request(change);
      intentsAfter.ifPresent(
          clock -> request.headers().set(BackendHeaders.INTENTS_AFTER, clock.internal()));
      return request;
    }

    /// The status of success.
    public int done() {
      return switch (CommandCodec.method(change.command())) {
        case "PUT" -> 201;
        case "POST" -> 202;
        default -> 204;
      };
    }

    /// Sends it whole.
    public BackendAnswer send(Supplier<Body> body) throws InterruptedException {
      Attempt attempt = attempt(body, Optional.empty());
      for (int round = 1; round < rounds() && needsAnotherId(attempt); round++) {
        if (attempt.isOpen()) {
          raise(attempt.promised());
        } else {
          clocks.ask(placement, question(), true).ifPresent(this::raise);
        }
        attempt = attempt(body, Optional.empty());
      }
      return attempt.isOpen() ? new Completion(attempt, body).run() : attempt.answer();
    }

    private boolean needsAnotherId(Attempt last) {
      return hasFixedId() && last.isNowhere() && (last.isOpen() || change.isTentative());
    }

    /// Whether its clock is the id of a version, and must stay unless all devices refuse it. With
    /// more than one replica, a version is tentative only if it goes on without a majority.
    private boolean hasFixedId() {
      return change.command().addsVersion() && (!change.isTentative() || placement.replicas() == 1);
    }

    private Attempt attempt(Supplier<Body> body, Optional<Attempt> earlier)
        throws InterruptedException {
      announce();
      WriteRules rules = rules(hasFixedId() ? 1 : rounds());
      return cluster.attempt(placement, request().withBody(body), rules, this::outbid, earlier);
    }

    /// Prepares to send its body piece by piece. The caller must close the result.
    public UploadFanout upload(UploadFanout.UploadLimits limits) throws InterruptedException {
      announce();
      return cluster.uploadToCompletion(
          placement, request(), rules(rounds()), this::outbid, limits);
    }

    private void announce() throws InterruptedException {
      if (herald.isPresent()) {
        herald.get().announce(at());
      }
    }

    private int rounds() {
      return herald.isPresent() ? 1 : rounds;
    }

    /// The clock of a version is its name, so a first attempt that one replica has taken would
    /// stay as a version of its own. An upload learns the clocks while devices consent to it.
    private boolean needsClocks() {
      if (rounds() == 1) {
        return true;
      }
      if (change.command() instanceof DeviceCommand.Put put && put.transfer().hasTrailers()) {
        return placement.isMoving();
      }
      return (change.command().addsVersion() && placement.replicas() > 1)
          || clocks.areNeeded(placement, target.path());
    }

    /// A HEAD for the clocks that this change must exceed.
    private BackendRequest question() {
      Headers headers = Headers.of(BackendHeaders.LATEST_CLOCK, "true");
      headers.set(BackendHeaders.TIMESTAMP, at().internal());
      headers.set(BackendHeaders.OPEN_EXPIRED, "true");
      if (change.command() instanceof DeviceCommand.DeleteVersion delete) {
        headers.set(BackendHeaders.OBJECT_VERSION, delete.version().toString());
      }
      String id = target.request(change).transactionId();
      return BackendRequest.read(false, headers, target.path(), target.policy(), id);
    }

    /// Proxies that have seen the same clock choose the same next one, so each adds an offset.
    private void raise(Timestamp above) {
      Timestamp later =
          above.ticks() == Timestamp.MAX_TICKS ? at() : target.unique(timestamps.nextAfter(above));
      change = change.withClock(later).withTentative(!later.isAfter(above));
    }

    private Headers outbid(Timestamp stored) {
      raise(stored);
      return request().headers();
    }

    private WriteRules rules(int mostRounds) {
      boolean isCoded =
          change.command() instanceof DeviceCommand.Put put
              && put.attributes().contains(Attributes.CODED);
      return new WriteRules(
          cluster.durability(placement),
          isCoded || isCopy || ForeignClock.is(at())
              ? new MajorityRule(placement.electorate(), Consistency.STRONG)
              : cluster.majority(placement, target.policy()),
          change.isTentative() ? Conflicts.OUTBID : Conflicts.OVERTAKEN,
          switch (done()) {
            case 201 -> Missing.ANSWER;
            case 202 -> Missing.ASK_ANOTHER;
            default -> Missing.COUNTS_AS_DONE;
          },
          done(),
          mostRounds);
    }

    /// Completes a change that a promise has kept from a majority, while a client may yet read it.
    /// It claims the name as an exclusive write does, and goes on by what that finds.
    private final class Completion {
      private final Claimant claimant = new Claimant(cluster.exclusiveWrites(), timestamps, target);
      private final Supplier<Body> body;

      /// The clocks with which claims have found the change: a client may have read it.
      private final NavigableSet<Timestamp> found = new TreeSet<>();

      private Attempt last;

      Completion(Attempt first, Supplier<Body> body) {
        this.last = first;
        this.body = body;
      }

      BackendAnswer run() throws InterruptedException {
        boolean mayEnd = true;
        for (int i = 0; i < CLAIMS && mayEnd && last.isOpen(); i++) {
          Optional<Claim> claim = claim();
          mayEnd = claim.isEmpty() || (hasFixedId() ? keepId(claim.get()) : goOn(claim.get()));
        }
        if (last.isOpen()) {
          return BackendAnswer.withoutBody(503, null);
        }
        // A deletion that is sent again finds its own tombstone.
        return last.answer().status() == 404 && !found.isEmpty()
            ? BackendAnswer.withoutBody(done(), last.answer().headers())
            : last.answer();
      }

      private Optional<Claim> claim() throws InterruptedException {
        claimant.exceed(last.promised());
        try {
          return claimant.claim(placement, ExclusiveWriter.CLAIM);
        } catch (Refusal full) {
          return Optional.empty();
        }
      }

      /// Goes on with a version, which another clock would store twice. It is safe once a majority
      /// has it or something later, unless a conditional write may have replaced it unseen.
      ///
      /// @return false if another claim would tell no more
      private boolean keepId(Claim claim) throws InterruptedException {
        boolean isNewest = claim.seen().equals(at());
        if (isNewest) {
          found.add(at());
        } else if (found.isEmpty() && last.isNowhere()) {
          change = change.withClock(claim.at()).withTentative(false);
          last = attempt(body, Optional.empty());
          return true;
        }
        boolean isSafe =
            isNewest
                ? claim.isSettled() && !claim.earlierFence().excludes(at())
                : (last.isOnPrimary() && claim.hasPassed(at())) || claim.showsPlainWriteAfter(at());
        if (isSafe && !change.isTentative()) {
          // The devices tell the row for the listing.
          change = change.withHeedsPromises(false);
        } else if (!claim.isSettled()) {
          cluster
              .exclusiveWrites()
              .writeBack(claim, target.request(ExclusiveWriter.LOOK.at(claim.at())));
          return true;
        }
        // A device that was slow tells now whether it has the version.
        last = attempt(body, Optional.of(last));
        return last.isNowhere();
      }

      /// @return false if another claim would tell no more
      private boolean goOn(Claim claim) throws InterruptedException {
        Timestamp sent = at();
        Timestamp seen = claim.seen();
        if (seen.equals(sent)) {
          found.add(seen);
        }
        if (found.contains(seen) || (found.isEmpty() ? sent : found.first()).isAfter(seen)) {
          // Nothing has come after it, and the promise lets nothing in before its new clock.
          change = change.withClock(claim.at()).withTentative(false);
          last =
              attempt(body, found.isEmpty() ? Optional.empty() : Optional.of(last.perhapsRead()));
          return true;
        }
        if (!change.isTentative() && claim.showsPlainWriteAfter(sent)) {
          // It counts as overtaken. The devices still tell the row for the listing.
          change = change.withHeedsPromises(false);
        } else if (!found.isEmpty()) {
          return false;
        }
        // Devices that have something later by now tell whether they have ever held it.
        last = attempt(body, Optional.of(last));
        return !claim.isSettled() || !at().equals(sent);
      }
    }
  }
}
