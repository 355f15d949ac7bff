package org.martlet.clusterclient.backend;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.quorum.Agreement;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.protocol.ShownState;

/// Does what an [Agreement] decides, until a majority has shown one state of an object.
///
/// If devices differ, a write is under way or was cut off. So it looks again, and starts a
/// [WriteBack] if the difference stays. It goes on looking while that runs: the write itself may
/// arrive first, or a device may come back.
///
/// If the devices that lack something have no room for it, no state can get a majority. Then the
/// response is that of a device which has all that a majority had: no acknowledged write is newer.
///
/// A record whose body is gone cannot be copied either. Its device is told to repair the name, by
/// which it forgets that record, and the read waits for that.
///
/// - Threads: one; blocks.
final class MajorityRead {
  /// The time between two looks.
  private static final Duration PAUSE = Duration.ofMillis(2);

  /// The longest time between two looks while records are copied.
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);

  /// A name that changes all the time may hide a lasting difference: after so many looks, records
  /// are copied anyway.
  private static final int LOOKS_TO_WRITE_BACK = 16;

  /// The read ends after so many looks, without those during a write-back.
  private static final int MAX_LOOKS = 1000;

  /// The read ends after so many write-backs that have changed nothing.
  private static final int MAX_IN_VAIN = 3;

  /// A device looks for hints every second, and then has to search for the body.
  private static final Duration ORPHAN_PATIENCE = Duration.ofSeconds(5);

  /// The response with the state of a majority.
  ///
  /// @param shown what each device that was heard has shown in the last look
  /// @param isSettled false if full devices have kept the state from a majority
  record Agreed(
      BackendAnswer answer, ShownState state, Map<String, ShownState> shown, boolean isSettled) {
    /// The devices that have shown this state last.
    Set<String> supporters() {
      return Maps.filterValues(shown, state::isSame).keySet();
    }

    /// Whether a device has shown another state.
    boolean hasDissent() {
      return !shown.values().stream().allMatch(state::isSame);
    }
  }

  private final BackendClient client;
  private final ReadOrder order;
  private final WriteBack writeBack;
  private final MissedCopies missed;
  private final ObjectQuery query;
  private final Map<String, BackendNode> members = new LinkedHashMap<>();
  private final Agreement agreement;
  private final boolean mayGoOnWithout;

  private long slowAt;

  /// For the farthest device that was asked.
  private long allowanceNanos;

  private boolean hasSlow;
  private OptionalLong patientUntil = OptionalLong.empty();
  private @Nullable CompletableFuture<Levelled> copying;

  /// How many write-backs have ended, and the last of them.
  private int writeBacks;

  private @Nullable Levelled levelled;
  private Duration pause = PAUSE;
  private boolean followsWriteBack;
  private int looks;
  private int inVain;

  /// Until when it waits for devices to forget their orphans; empty if it has met none.
  private OptionalLong orphansGoBy = OptionalLong.empty();

  /// @param mayGoOnWithout whether the client gets an answer also without a majority: then slow
  ///     devices are not waited for until they time out
  MajorityRead(
      BackendClient client,
      ReadOrder order,
      WriteBack writeBack,
      MissedCopies missed,
      ObjectQuery query,
      boolean mayGoOnWithout) {
    this.client = client;
    this.order = order;
    this.writeBack = writeBack;
    this.missed = missed;
    this.query = query;
    this.mayGoOnWithout = mayGoOnWithout;
    List<BackendNode> punctual = new ArrayList<>();
    List<String> last = new ArrayList<>(0);
    for (BackendNode node : order.of(query.placement().members(), BackendNode::device)) {
      String key = node.key();
      members.put(key, node);
      if (client.isPunctual(node)) {
        punctual.add(node);
      } else {
        last.add(key);
      }
    }
    order.preferNear(punctual, client);
    if (query.placement().isMoving()) {
      // The response of a former primary would need a second look.
      Electorate electorate = query.placement().electorate();
      punctual.sort(Comparator.comparing(node -> !electorate.isPresent(node.key())));
    }
    List<String> best = new ArrayList<>(Lists.transform(punctual, BackendNode::key));
    best.addAll(last);
    this.agreement =
        new Agreement(
            query.placement().electorate(),
            best,
            Set.copyOf(last),
            key -> client.distances().rank(member(key).device()));
  }

  /// Asks a doubtful device on the side when it has its turn, to learn that it is back.
  private void probe() {
    BackendNode first = members.values().iterator().next();
    if (!client.isPunctual(first) && client.hasRoom(first) && members.size() > 2) {
      try (Inquiry aside = new Inquiry(client, order)) {
        aside.send(first, query.request().forState());
      }
    }
  }

  /// Whether it took more than one look.
  boolean hasLookedAgain() {
    return looks > 0;
  }

  /// @return empty if there is no majority for any state
  Optional<Agreed> run() throws InterruptedException {
    probe();
    try (Inquiry inquiry = new Inquiry(client, order)) {
      boolean goesOn = true;
      while (goesOn) {
        switch (agreement.next()) {
          case Agreement.Use use -> {
            return Optional.of(agreed(inquiry.take(use.request()), true));
          }
          case Agreement.Ask ask -> ask(inquiry, ask);
          case Agreement.Await await -> await(inquiry, await.responses());
          case Agreement.AwaitSlow slow -> goesOn = awaitSlow(inquiry);
          case Agreement.Differ differ -> {
            OptionalInt complete = besideFullDevices();
            if (complete.isEmpty()) {
              goesOn = lookAgain(inquiry, differ.isLasting());
            } else if (!hearsSlow(inquiry)) {
              return Optional.of(agreed(inquiry.take(complete.getAsInt()), false));
            }
          }
          case Agreement.NoMajority none -> goesOn = false;
        }
      }
      return Optional.empty();
    }
  }

  /// The response of a device that has all that the others of this look had, if these are full.
  /// The first write-back does not tell: it may be another read's, and have begun before this one.
  private OptionalInt besideFullDevices() {
    Levelled last = levelled;
    return last != null
            && writeBacks > 1
            && followsWriteBack
            && !last.isWhole()
            && last.among().containsAll(agreement.shown().keySet())
        ? agreement.answeredBy(last.complete())
        : OptionalInt.empty();
  }

  /// A slow device may make a majority with one of the others, which needs no write-back.
  ///
  /// @return whether one has replied
  private boolean hearsSlow(Inquiry inquiry) throws InterruptedException {
    if (patientUntil.isEmpty()) {
      patientUntil = OptionalLong.of(inquiry.after(client.config().postQuorumTimeout()));
    }
    return inquiry.expectsReply(node -> true) && hear(inquiry.await(1, patientUntil.getAsLong()));
  }

  private Agreed agreed(BackendAnswer answer, boolean isSettled) {
    ShownState state = ShownState.of(answer.status(), answer.headers());
    return new Agreed(answer, state, agreement.shown(), isSettled);
  }

  private BackendNode member(String device) {
    return Objects.requireNonNull(members.get(device));
  }

  private void ask(Inquiry inquiry, Agreement.Ask ask) {
    if (hasSlow) {
      hasSlow = false;
      query.hedging().count();
    }
    allowanceNanos = Math.max(allowanceNanos, client.distances().allowance(member(ask.device())));
    slowAt = inquiry.after(query.hedging().delay()) + allowanceNanos;
    inquiry.send(member(ask.device()), ask.inFull() ? query.request() : query.request().forState());
  }

  private void await(Inquiry inquiry, int responses) throws InterruptedException {
    if (!hear(inquiry.await(responses, slowAt))) {
      hasSlow = true;
      agreement.slow();
      inquiry.overdue();
    }
  }

  private boolean awaitSlow(Inquiry inquiry) throws InterruptedException {
    hasSlow = false;
    BackendConfig config = client.config();
    Duration time = config.connectTimeout().plus(config.nodeTimeout());
    if (mayGoOnWithout && members.size() > 1) {
      boolean isLikely = inquiry.expectsReply(node -> !client.isLimited(node));
      time = isLikely ? config.patience() : config.postQuorumTimeout();
    }
    return hear(inquiry.await(1, inquiry.after(time)));
  }

  /// @return whether there was any reply
  private boolean hear(List<Inquiry.Reply> replies) {
    for (Inquiry.Reply reply : replies) {
      switch (reply) {
        case Inquiry.Failed failed -> agreement.failed(failed.number());
        case Inquiry.Shown shown -> {
          agreement.answered(shown.number(), shown.standing(), shown.state());
          query
              .hedging()
              .observe(shown.nanos() - client.distances().roundTrip(shown.node().device()));
        }
      }
    }
    return !replies.isEmpty();
  }

  /// @return false if that is of no use
  private boolean lookAgain(Inquiry inquiry, boolean isLasting) throws InterruptedException {
    hasSlow = false;
    if (followsWriteBack && isLasting) {
      inVain++;
      agreement.askEverybody();
    }
    if (copying == null && !awaitsOrphans()) {
      looks++;
      if (inVain == MAX_IN_VAIN || looks == MAX_LOOKS) {
        return false;
      }
      if (isLasting || looks % LOOKS_TO_WRITE_BACK == 0) {
        copying = startWriteBack().orElse(null);
      }
    }
    agreement.lookAgain();
    inquiry.keepOnly(agreement::mayBeUsed);
    pause();
    return true;
  }

  private Optional<CompletableFuture<Levelled>> startWriteBack() {
    Map<String, ShownState> shown = agreement.shown();
    List<BackendNode> nodes =
        members.keySet().stream().filter(shown::containsKey).map(this::member).toList();
    return writeBack.start(query, nodes, shown.values());
  }

  private void pause() throws InterruptedException {
    CompletableFuture<Levelled> running = copying == null ? new CompletableFuture<>() : copying;
    pause =
        copying == null && !awaitsOrphans()
            ? PAUSE
            : Comparators.min(pause.multipliedBy(2), LONGEST_PAUSE);
    followsWriteBack = client.clock().await(running, pause);
    if (followsWriteBack) {
      copying = null;
      levelled = running.join();
      writeBacks++;
      tellOfOrphans(levelled.orphaned());
    } else if (pause.equals(LONGEST_PAUSE)) {
      // A device that is back would spare the client the rest of a long copy.
      agreement.askEverybody();
    }
  }

  private void tellOfOrphans(Set<BackendNode> orphaned) {
    if (!orphaned.isEmpty() && orphansGoBy.isEmpty()) {
      orphaned.forEach(node -> missed.missed(node, query.policy(), query.placement().hash()));
      orphansGoBy = OptionalLong.of(client.clock().nanos() + ORPHAN_PATIENCE.toNanos());
    }
  }

  private boolean awaitsOrphans() {
    return orphansGoBy.isPresent() && orphansGoBy.getAsLong() - client.clock().nanos() > 0;
  }
}
