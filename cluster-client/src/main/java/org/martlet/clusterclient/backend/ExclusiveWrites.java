package org.martlet.clusterclient.backend;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.clusterclient.quorum.DurabilityRule;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.clusterclient.quorum.MajorityRule;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.Fence;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Standing;

/// Exclusive changes of objects: if several are made to one name at the same moment, at most one
/// succeeds.
///
/// There are two steps. First, most primaries promise to accept no exclusive change with an older
/// clock, and answer with their state. Then the change is sent with that clock. A device accepts it
/// only if it has promised nothing newer since, and still has the state in its answer.
///
/// No handoff stands in for a primary: the [Electorate] must agree, whatever the policy.
///
/// - Source: `docs/adr/0012-exclusive-writes.md`.
/// - Threads: any; blocks.
public final class ExclusiveWrites {
  private final StorageCluster cluster;
  private final BackendClient client;
  private final BackendConfig config;
  private final MissedCopies missed;
  private final Function<Placement, Confirmation> confirmation;

  ExclusiveWrites(
      StorageCluster cluster, MissedCopies missed, Function<Placement, Confirmation> confirmation) {
    this.cluster = cluster;
    this.client = cluster.client();
    this.config = client.config();
    this.confirmation = confirmation;
    this.missed = missed;
  }

  /// The promise of most primaries.
  ///
  /// @param at the clock for the change
  /// @param seen the clock of the current object, zero if there is none
  /// @param current the current object; without an ETag if there is none
  /// @param isSettled whether most primaries have it. If not, it may still be lost, so nobody may
  ///     be refused because of it: see [ExclusiveWrites#settle]
  public record Claim(
      Timestamp at, Timestamp seen, Headers current, boolean isSettled, Promises promises) {
    /// The answers of all devices that have promised.
    public List<Headers> told() {
      return promises.told;
    }

    /// The second step: a command with the promised clock, and the states that it may replace.
    public DeviceChange change(DeviceCommand command) {
      // This includes the change itself: see tookIt.
      var clocks = Stream.concat(promises.stateOf.values().stream(), Stream.of(at, promises.at));
      return command.at(at).withClaimed(clocks.distinct().toList());
    }

    /// Returns this claim for a change that completes the state which it has found, with its clock.
    public Claim completing() {
      return new Claim(seen, seen, current, isSettled, promises);
    }

    /// Whether a plain write after this clock has taken effect. That is so if all states are later
    /// than all earlier promises: each exclusive write among them has then seen such a state.
    public boolean showsPlainWriteAfter(Timestamp clock) {
      Timestamp oldest = Collections.min(promises.stateOf.values());
      return oldest.isAfter(clock)
          && promises.told.stream()
              .map(told -> ObjectHead.parseClock(told.get(BackendHeaders.PROMISED)))
              .allMatch(before -> before != null && oldest.isAfter(before));
    }

    /// Whether a majority has something after a write, and no conditional write has replaced that
    /// write unseen. Those that have heard all primaries have heard the one with the write.
    ///
    /// @param clock of a write that a primary has taken while it heeded its promises
    public boolean hasPassed(Timestamp clock) {
      long later = promises.stateOf.values().stream().filter(state -> state.isAfter(clock)).count();
      return later > promises.placement.replicas() / 2
          && !earlierFence().mayHaveMissed(clock)
          && !promises.placement.isMoving();
    }

    /// Whether an earlier exclusive change that it has not found can never appear.
    public boolean rulesOutOthers() {
      return promises.hasHeardAll && !promises.placement.isMoving();
    }

    /// Whether the present primaries among the answers are too few by themselves.
    public boolean needsFormerPrimaries() {
      if (!promises.placement.isMoving()) {
        return false;
      }
      Electorate electorate = promises.placement.electorate();
      return !electorate.isHeard(
          promises.promisers().stream()
              .map(BackendNode::key)
              .filter(electorate::isPresent)
              .collect(Collectors.toMap(device -> device, device -> Standing.VOTER)));
    }

    /// Whether a read can do without a primary, which may be the only one with the change.
    public boolean needsFence() {
      return !promises.hasHeardAll || promises.placement.members().size() > 2;
    }

    public Fence earlierFence() {
      return newestFence(promises.told);
    }

    public Fence fence() {
      return earlierFence().next(at, promises.stateOf.values(), promises.hasHeardAll);
    }

    /// Whether this has found all states that another claim or look has found.
    public boolean hasSeenAllOf(Claim other) {
      return promises.stateOf.values().containsAll(other.promises.stateOf.values());
    }

    /// Whether all primaries have promised.
    public boolean isOfAll() {
      return promises.told.size() >= promises.placement.replicas();
    }
  }

  /// @param at the clock of the claim
  /// @param stateOf for each device that has promised, the clock of its state: a change must name them
  /// @param nodes the devices that have promised, or were silent and may have
  /// @param witness a device that has the current object
  /// @param rules when the change is accepted
  /// @param told the answers of the devices
  /// @param hasHeardAll whether each device has promised or left
  record Promises(
      Placement placement,
      Timestamp at,
      ImmutableMap<BackendNode, Timestamp> stateOf,
      List<BackendNode> nodes,
      BackendNode witness,
      WriteRules rules,
      List<Headers> told,
      boolean hasHeardAll) {
    List<BackendNode> promisers() {
      return stateOf.keySet().asList();
    }
  }

  /// The result of a claim.
  public sealed interface Answer {
    record Promised(Claim claim) implements Answer {}

    /// Somebody has claimed or changed the object with this clock, which is later.
    record Outbid(Timestamp by) implements Answer {}

    /// Too few primaries promised anything.
    ///
    /// @param status the reason
    record Refused(int status) implements Answer {}
  }

  /// The result of a change.
  public enum Outcome {
    TAKEN,
    /// It is taken, but too few replicas of the listing have its row. Sending it again is no help.
    UNLISTED,
    /// Too many devices have no room for it or its row. Some may have it.
    FULL,

    /// No device has it, and none will.
    REFUSED,
    /// Too few devices have it, and one refused it because of a lock.
    FORBIDDEN,
    /// Some devices may have it, and it may spread to all.
    UNKNOWN
  }

  /// The first step. If the command asks for no promise, nothing can be written with the result.
  ///
  /// @param request of a [DeviceCommand.Claim]
  /// @param at its clock
  public Answer claim(Placement placement, BackendRequest request, Timestamp at)
      throws InterruptedException {
    List<BackendNode> members = placement.members();
    // With an answer that outbids the claim, the others are not needed either.
    Predicate<List<BackendAnswer>> enough =
        heard -> !(decide(placement, members, heard, at) instanceof Answer.Refused);
    return decide(placement, members, AllAnswers.of(client, members, request, until(enough)), at);
  }

  /// Has the state that a claim found brought to the primaries that lack it; returns at once.
  public void settle(Claim claim, int policy) {
    missed.missed(claim.promises.witness, policy, claim.promises.placement.hash());
  }

  /// Copies that state between the devices that have promised, as a read would. It needs no
  /// replicator, which may be busy or cut off.
  ///
  /// @param request of the claim
  public void writeBack(Claim claim, BackendRequest request) throws InterruptedException {
    Promises promises = claim.promises;
    cluster
        .agreedReads()
        .copy(
            new ObjectQuery(promises.placement, policy(request), request, cluster.listingHedging()),
            promises.promisers());
  }

  private AllAnswers.Patience until(Predicate<List<BackendAnswer>> enough) {
    return new AllAnswers.Patience(config.nodeTimeout(), enough, config::grace);
  }

  private static Answer decide(
      Placement placement, List<BackendNode> members, List<BackendAnswer> answers, Timestamp at) {
    Optional<Timestamp> newer =
        answers.stream()
            .filter(answer -> answer.status() == 409)
            .map(answer -> clock(answer, BackendHeaders.STORED_TIMESTAMP))
            .max(Comparator.naturalOrder());
    if (newer.isPresent()) {
      return new Answer.Outbid(newer.get());
    }
    Electorate electorate = placement.electorate();
    List<BackendAnswer> promised = answers.stream().filter(ExclusiveWrites::promises).toList();
    if (promised.isEmpty() || !isHeard(electorate, answers, ExclusiveWrites::promises)) {

      boolean isFull = FullDevices.among(answers).ruleOut(electorate);
      return new Answer.Refused(isFull ? 507 : 503);
    }
    BackendAnswer newest =
        Collections.max(
            promised,
            Comparator.comparing(ExclusiveWrites::seen)
                .thenComparing(answer -> clock(answer, BackendHeaders.STORED_TIMESTAMP)));
    // A device that promised nothing accepts nothing. A device that did not answer may have
    // promised.
    Set<String> refused = keys(answers, answer -> answer.status() == 410 || answer.status() >= 500);
    List<BackendNode> nodes =
        members.stream().filter(node -> !refused.contains(node.key())).toList();
    Set<String> left = keys(answers, answer -> standing(answer) == Standing.LEFT);
    Promises promises =
        new Promises(
            placement,
            at,
            promised.stream()
                .collect(
                    ImmutableMap.toImmutableMap(
                        one -> one.node().orElseThrow(), ExclusiveWrites::seen)),
            nodes,
            newest.node().orElseThrow(),
            rules(placement, nodes, new MajorityRule(electorate, left, Consistency.STRONG)),
            promised.stream().map(BackendAnswer::headers).toList(),
            Sets.union(keys(answers, ExclusiveWrites::promises), left).size() == members.size());
    Fence fence = newestFence(promises.told);
    boolean isUnanimous = Set.copyOf(promises.stateOf.values()).size() == 1 && promises.hasHeardAll;
    Predicate<BackendAnswer> supports =
        answer ->
            promises(answer)
                && isSame(answer, newest)
                && (isUnanimous || !fence.excludes(seen(answer)));
    boolean isSettled = isHeard(electorate, answers, supports);
    return new Answer.Promised(new Claim(at, seen(newest), newest.headers(), isSettled, promises));
  }

  private static Fence newestFence(List<Headers> told) {
    return told.stream()
        .flatMap(headers -> Fence.in(headers::get).stream())
        .max(Comparator.comparing(Fence::at))
        .orElse(Fence.NONE);
  }

  static WriteRules rules(Placement placement, List<BackendNode> nodes, MajorityRule majority) {
    int quorum = placement.replicas() / 2 + 1;
    int servers = StorageCluster.hasTwoServers(placement.ring()) ? Math.min(2, quorum) : 1;
    return new WriteRules(
        new DurabilityRule(nodes.size(), quorum, servers),
        majority,
        WriteRules.Conflicts.ANSWER,
        WriteRules.Missing.ANSWER,
        201,
        1);
  }

  /// Whether both show the same object, or both show none.
  private static boolean isSame(BackendAnswer one, BackendAnswer other) {
    boolean shown = one.headers().contains("ETag");
    return shown == other.headers().contains("ETag") && (!shown || seen(one).equals(seen(other)));
  }

  private static boolean promises(BackendAnswer answer) {
    return answer.status() == 202;
  }

  /// Whether some of the answers are those of a majority. A device that has left has given away
  /// all that it knew, and has no say.
  static boolean isHeard(
      Electorate electorate, List<BackendAnswer> answers, Predicate<BackendAnswer> which) {
    Map<String, Standing> standings = new HashMap<>();
    for (BackendAnswer answer : answers) {
      Standing standing = standing(answer);
      if (standing == Standing.LEFT || which.test(answer)) {
        answer.node().ifPresent(node -> standings.put(node.key(), standing));
      }
    }
    return electorate.isHeard(standings);
  }

  private static Standing standing(BackendAnswer answer) {
    return Standing.of(answer.headers());
  }

  private static Set<String> keys(List<BackendAnswer> answers, Predicate<BackendAnswer> which) {
    return answers.stream()
        .filter(which)
        .flatMap(answer -> answer.node().stream())
        .map(BackendNode::key)
        .collect(Collectors.toSet());
  }

  private static Timestamp seen(BackendAnswer answer) {
    return clock(answer, BackendHeaders.DATA_TIMESTAMP);
  }

  private static Timestamp clock(BackendAnswer answer, String name) {
    try {
      return Timestamp.parse(answer.headers().getOr(name, "0"));
    } catch (IllegalArgumentException e) {
      return Timestamp.ZERO;
    }
  }

  /// The second step, for a change that is sent whole. A device that was silent in the first step
  /// gets it only once it is accepted: else nobody could ever know that a refused change is
  /// nowhere.
  ///
  /// @param request of a [Claim#change]
  public Outcome change(Claim claim, BackendRequest request) throws InterruptedException {
    Promises promises = claim.promises;
    AllAnswers devices = new AllAnswers(client, promises.placement.members(), claimed(request));
    List<BackendAnswer> answers =
        devices.from(promises.promisers(), until(heard -> isTaken(claim, heard)));
    if (!isTaken(claim, answers)) {
      if (answers.stream().anyMatch(answer -> answer.status() == 403)) {
        return Outcome.FORBIDDEN;
      }
      if (FullDevices.among(answers).ruleOut(promises.placement.electorate())) {
        return Outcome.FULL;
      }
      return answers.stream().allMatch(answer -> answer.status() == 409 && !hasIt(claim, answer))
          ? Outcome.REFUSED
          : Outcome.UNKNOWN;
    }
    devices.offer(promises.nodes);
    List<BackendAnswer> took = answers.stream().filter(answer -> tookIt(claim, answer)).toList();
    if (took.size() < promises.placement.replicas()) {
      took.stream()
          .flatMap(answer -> answer.node().stream())
          .findFirst()
          .ifPresent(witness -> missed.missed(witness, policy(request), promises.placement.hash()));
    }
    return confirmed(promises.placement, request, answers);
  }

  private Outcome confirmed(
      Placement placement, BackendRequest request, List<BackendAnswer> answers)
      throws InterruptedException {
    List<Headers> heads = answers.stream().map(BackendAnswer::headers).toList();
    return switch (confirmation.apply(placement).confirm(request, heads)) {
      case CONFIRMED -> Outcome.TAKEN;
      case UNCONFIRMED -> Outcome.UNLISTED;
      case FULL -> Outcome.FULL;
    };
  }

  /// Whether every later claim of this device finds the change. A replica can bring it after a
  /// rival's claim, so a refusal counts only if the device had the change when it promised.
  private static boolean tookIt(Claim claim, BackendAnswer answer) {
    return answer.status() == 409
        ? answer.node().map(claim.promises.stateOf::get).equals(Optional.of(claim.at))
        : answer.isSuccess() || (answer.status() == 404 && hasIt(claim, answer));
  }

  /// A device may have the change although its answer is no success: if the connection broke, the
  /// request may have been sent twice, and there may have been nothing to delete.
  private static boolean hasIt(Claim claim, BackendAnswer answer) {
    return clock(answer, BackendHeaders.STORED_TIMESTAMP).equals(claim.at);
  }

  /// Sends a decision to all primaries, and to no handoffs.
  ///
  /// @param isDone whether an answer says that the device has it
  /// @return `UNKNOWN` unless most primaries have it, by each ring that counts
  public Outcome tell(Placement placement, BackendRequest request, Predicate<BackendAnswer> isDone)
      throws InterruptedException {
    Predicate<List<BackendAnswer>> enough = heard -> isHeard(placement.electorate(), heard, isDone);
    List<BackendAnswer> answers =
        AllAnswers.of(client, placement.members(), request, until(enough));
    Optional<BackendNode> witness =
        answers.stream().filter(isDone).flatMap(answer -> answer.node().stream()).findFirst();
    if (witness.isPresent() && !answers.stream().allMatch(isDone)) {
      missed.missed(witness.get(), policy(request), placement.hash());
    }
    if (enough.test(answers)) {
      return confirmed(placement, request, answers);
    }
    return FullDevices.among(answers).ruleOut(placement.electorate())
        ? Outcome.FULL
        : Outcome.UNKNOWN;
  }

  private static boolean isTaken(Claim claim, List<BackendAnswer> answers) {
    List<Vote> took = new ArrayList<>();
    for (BackendAnswer answer : answers) {
      if (tookIt(claim, answer)) {
        answer.node().ifPresent(node -> took.add(Vote.consent(node.voter(), standing(answer))));
      }
    }
    WriteRules rules = claim.promises.rules;
    return rules.durability().holds(took.stream().map(Vote::voter).toList())
        && rules.majority().isAmong(took, took);
  }

  /// The second step, for a body that is sent piece by piece. After any status but 201, the state
  /// of the object is unknown.
  public UploadFanout upload(
      Claim claim, BackendRequest request, UploadFanout.UploadLimits limits) {
    Promises promises = claim.promises;
    Conversation talk = conversation(promises.placement, promises.nodes, request, promises.rules);
    UploadCompletion completion =
        new UploadCompletion(cluster, promises.placement, promises.rules.majority(), limits);
    return new UploadFanout(talk, promises.rules, limits, Optional.of(completion));
  }

  Conversation conversation(
      Placement placement, List<BackendNode> nodes, BackendRequest request, WriteRules rules) {
    BackendRequest sent = claimed(request);
    return new Conversation(
        client,
        () -> NodeIterator.forChange(nodes, client.limiter()),
        sent,
        above -> sent.headers(),
        rules,
        new CopyCount(
            placement.replicas(),
            witness -> missed.missed(witness, policy(request), placement.hash())),
        new Conversation.Aftermath(() -> {}, confirmation.apply(placement)));
  }

  /// Repeats a claim on the primaries that lack its change: they may have been away for it.
  ///
  /// @param request of the claim
  /// @return the clocks of the states of those that promise only now
  List<Timestamp> claimAgain(Placement placement, BackendRequest request, List<BackendNode> holders)
      throws InterruptedException {
    Set<String> has = Levelled.keys(holders);
    List<BackendNode> others =
        placement.members().stream().filter(node -> !has.contains(node.key())).toList();
    Predicate<List<BackendAnswer>> enough =
        heard ->
            has.size() + keys(heard, answer -> promises(answer) || answer.status() == 409).size()
                > placement.members().size() / 2;
    return AllAnswers.of(client, others, request, until(enough)).stream()
        .filter(ExclusiveWrites::promises)
        .map(ExclusiveWrites::seen)
        .toList();
  }

  /// Devices would take any other request without regard to their promises.
  private static BackendRequest claimed(BackendRequest request) {
    if (!request.headers().contains(BackendHeaders.CLAIMED)) {
      throw new IllegalArgumentException("the change was not made by its claim");
    }
    return request;
  }

  private static int policy(BackendRequest request) {
    return Integer.parseInt(request.headers().getOr(BackendHeaders.POLICY_INDEX, "0"));
  }
}
