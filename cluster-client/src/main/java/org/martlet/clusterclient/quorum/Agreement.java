package org.martlet.clusterclient.quorum;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Standing;

/// Decides whom a read of an object asks, and which response the client gets.
///
/// A read is a series of *looks*; nearly always the first is enough. A look asks as few devices as
/// could agree, and one more whenever they differ, fail or are slow. One of them gets the client's
/// request, and the others are asked only for their state, until there is a difference.
///
/// - Invariant: a response is used only if a majority has shown its state during this read, in any
///   of the looks. A device that has left agrees with all that others show when they are asked
///   after that: only then are they certain to have what it had.
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: one.
public final class Agreement {
  /// For how many further looks a response is kept, in case others come to show its state.
  private static final int LOOKS_KEPT = 2;

  /// What to do next. Requests are numbered from 0, in the order of [Ask].
  public sealed interface Step {}

  /// @param inFull whether to send the client's request, and not only ask for the state
  public record Ask(String device, boolean inFull) implements Step {}

  /// Wait for this many responses, or for one failure. Tell [#slow] if that takes long.
  public record Await(int responses) implements Step {}

  /// Only slow devices can still make a majority: wait for the next of them.
  public record AwaitSlow() implements Step {}

  /// Give the response to this request to the client.
  public record Use(int request) implements Step {}

  /// A majority has answered, but no state has one. Go on with [#lookAgain].
  ///
  /// @param isLasting whether the look before had the same responses
  public record Differ(boolean isLasting) implements Step {}

  /// Too few devices answer.
  public record NoMajority() implements Step {}

  private enum Phase {
    OPEN,
    SLOW,
    FAILED,
    ANSWERED
  }

  private static final class Request {
    final int number;
    final String device;
    final boolean inFull;

    /// How many devices were known to have left when it was sent.
    final int knownLeft;

    Phase phase;

    /// The look in which it was sent; once it has ended, the one in which that happened.
    int look;

    /// How many requests had been sent when it was answered.
    int answeredAfter;

    Standing standing = Standing.VOTER;
    @Nullable ShownState state;

    Request(int number, String device, boolean inFull, int knownLeft, Phase phase, int look) {
      this.number = number;
      this.knownLeft = knownLeft;
      this.device = device;
      this.inFull = inFull;
      this.phase = phase;
      this.look = look;
    }

    boolean isRunning() {
      return phase == Phase.OPEN || phase == Phase.SLOW;
    }

    boolean isFenced() {
      return state != null && state.isFenced() && standing != Standing.LEFT;
    }

    boolean shows(ShownState other) {
      return state != null && (standing == Standing.LEFT || state.isSame(other));
    }
  }

  private final Electorate electorate;
  private final List<String> members;
  private final Set<String> doubtful;
  private final ToIntFunction<String> distance;
  private final List<Request> requests = new ArrayList<>(4);
  private final Set<String> left = new HashSet<>();
  private int look;
  private boolean sparesDoubtful = true;
  private Map<String, ShownState> lookBefore = Map.of();

  /// @param members the devices of the electorate, best first
  /// @param doubtful those that are known to fail or be silent: they count as slow from the start,
  ///     and are asked only if the others are too few
  /// @param distance of equal responses, that of the nearest device is used
  public Agreement(
      Electorate electorate,
      List<String> members,
      Set<String> doubtful,
      ToIntFunction<String> distance) {
    this.distance = distance;
    this.electorate = electorate;
    this.members = members;
    this.doubtful = doubtful;
  }

  public Step next() {
    int usable = -1;
    for (int number = requests.size() - 1; number >= 0; number--) {
      @Nullable ShownState state = requests.get(number).state;
      if (state != null
          && mayBeUsed(number)
          && (usable < 0 || distanceOf(number) < distanceOf(usable))
          && hasMajority(state)) {
        usable = number;
      }
    }
    if (usable >= 0) {
      return new Use(usable);
    }
    if (!mayAgree()) {
      Optional<String> further = further();
      if (further.isPresent()) {
        return ask(further.get());
      }
    }
    int open = count(one -> one.phase == Phase.OPEN);
    if (open > 0) {
      // Nothing follows from the first response of several.
      return new Await(open == requests.size() ? Math.min(2, open) : 1);
    }
    if (areHeard(this::isOfThisLook)) {
      return needsSlow() ? new AwaitSlow() : new Differ(isLasting());
    }
    return areHeard(one -> isOfThisLook(one) || one.isRunning())
        ? new AwaitSlow()
        : new NoMajority();
  }

  /// A majority agrees on a fenced state, so another look at it would change nothing.
  private boolean needsSlow() {
    return !differ(shown())
        && !suffice(this::isOfThisLook)
        && suffice(one -> isOfThisLook(one) || one.isRunning());
  }

  private int distanceOf(int request) {
    return distance.applyAsInt(requests.get(request).device);
  }

  /// A former primary drops a name record by record. So its response, too, counts only with those
  /// that present primaries were asked for afterwards.
  private boolean hasMajority(ShownState state) {
    Set<String> tried = new HashSet<>();
    for (Request former : requests) {
      if (isOfFormer(former)
          && former.shows(state)
          && tried.add(former.device)
          && hasMajority(state, former.answeredAfter)) {
        return true;
      }
    }
    return hasMajority(state, 0);
  }

  /// @param first the number of the first request to a present primary that counts
  private boolean hasMajority(ShownState state, int first) {
    Predicate<Request> shows =
        one ->
            one.shows(state)
                && (isOfFormer(one) ? one.answeredAfter <= first : one.number >= first);
    if (suffice(one -> one.standing != Standing.LEFT && shows.test(one))) {
      return true;
    }
    return !left.isEmpty()
        && suffice(
            one ->
                one.standing == Standing.LEFT || (shows.test(one) && one.knownLeft == left.size()));
  }

  private boolean isOfFormer(Request request) {
    return !electorate.isPresent(request.device);
  }

  public void answered(int number, Standing standing, ShownState state) {
    Request request = end(number, Phase.ANSWERED);
    if (standing == Standing.LEFT) {
      left.add(request.device);
    }
    request.answeredAfter = requests.size();
    request.standing = standing;
    request.state = state;
  }

  public void failed(int number) {
    end(number, Phase.FAILED);
  }

  private Request end(int number, Phase how) {
    Request request = requests.get(number);
    request.phase = how;
    request.look = look;
    return request;
  }

  /// The open requests take longer than usual. Their responses still count when they come.
  public void slow() {
    for (Request request : requests) {
      if (request.phase == Phase.OPEN) {
        request.phase = Phase.SLOW;
      }
    }
  }

  public void lookAgain() {
    lookBefore = shown();
    look++;
  }

  /// From now on, looks also ask the devices that have failed or were silent.
  public void askEverybody() {
    sparesDoubtful = false;
  }

  /// Whether the response to a request must be kept, also one that was not told yet.
  public boolean mayBeUsed(int number) {
    Request request = requests.get(number);
    return request.inFull
        && request.standing != Standing.LEFT
        && (request.isRunning() || request.look >= look - LOOKS_KEPT);
  }

  /// A request of this look that one of these devices has answered in full.
  public OptionalInt answeredBy(Set<String> devices) {
    return IntStream.range(0, requests.size())
        .filter(number -> isOfThisLook(requests.get(number)) && mayBeUsed(number))
        .filter(number -> devices.contains(requests.get(number).device))
        .findFirst();
  }

  /// What the devices have shown in this look, without those that have left.
  public Map<String, ShownState> shown() {
    Map<String, ShownState> shown = new HashMap<>();
    for (Request request : requests) {
      if (request.state != null && request.look == look && request.standing != Standing.LEFT) {
        shown.put(request.device, request.state);
      }
    }
    return shown;
  }

  /// Whether the open requests are enough if all goes well.
  private boolean mayAgree() {
    boolean isAnswered = false;
    for (Request request : requests) {
      @Nullable ShownState state = request.state;
      if (state != null && request.look == look && request.standing != Standing.LEFT) {
        isAnswered = true;
        if (mayBeEnough(one -> one.phase == Phase.OPEN || one.shows(state))) {
          return true;
        }
      }
    }
    return !isAnswered && mayBeEnough(one -> one.phase == Phase.OPEN || isOfThisLook(one));
  }

  private boolean mayBeEnough(Predicate<Request> group) {
    return count(one -> one.phase == Phase.OPEN) > 0
        && count(one -> group.test(one) && mayServe(one)) > 0
        && suffice(group);
  }

  /// Whether a request of this look has brought what the client wants, or soon will.
  private boolean mayServe(Request request) {
    return request.inFull
        && (request.phase == Phase.OPEN
            || (isOfThisLook(request) && request.standing != Standing.LEFT));
  }

  /// The best device that this look has not asked yet.
  private Optional<String> further() {
    boolean isNeeded = !areHeard(one -> one.phase == Phase.OPEN || isOfThisLook(one));
    for (String device : members) {
      boolean isAsked =
          count(one -> one.device.equals(device) && (one.isRunning() || one.look == look)) > 0;
      if (!isAsked && (isNeeded || !sparesDoubtful || !isDoubtful(device))) {
        return Optional.of(device);
      }
    }
    return Optional.empty();
  }

  private boolean isDoubtful(String device) {
    for (Request request : requests.reversed()) {
      if (request.device.equals(device)) {
        return request.phase != Phase.ANSWERED;
      }
    }
    return doubtful.contains(device);
  }

  private Ask ask(String device) {
    boolean inFull = look > 0 || count(this::mayServe) == 0 || differ(shown());
    Phase phase = isDoubtful(device) ? Phase.SLOW : Phase.OPEN;
    requests.add(new Request(requests.size(), device, inFull, left.size(), phase, look));
    return new Ask(device, inFull);
  }

  private static boolean differ(Map<String, ShownState> shown) {
    return shown.size() > 1
        && !shown.values().stream().allMatch(shown.values().iterator().next()::isSame);
  }

  private boolean isLasting() {
    return shown().entrySet().stream()
        .allMatch(
            now -> {
              @Nullable ShownState before = lookBefore.get(now.getKey());
              return before != null && before.isSame(now.getValue());
            });
  }

  private boolean isOfThisLook(Request request) {
    return request.phase == Phase.ANSWERED && request.look == look;
  }

  /// Whether the devices of these requests are a majority. One that has not answered counts as a
  /// voter.
  private boolean areHeard(Predicate<Request> group) {
    return isMajority(group, one -> one.standing);
  }

  /// Whether they are enough to return what they show. For a fenced state, that takes all
  /// primaries: only then can none have or take the conditional write.
  private boolean suffice(Predicate<Request> group) {
    return isMajority(group, one -> one.isFenced() ? Standing.FILLING : one.standing);
  }

  private boolean isMajority(Predicate<Request> group, Function<Request, Standing> standing) {
    Map<String, Standing> devices = new HashMap<>();
    for (Request request : requests) {
      if (group.test(request)) {
        devices.merge(request.device, standing.apply(request), Agreement::better);
      }
    }
    return !devices.isEmpty() && electorate.isHeard(devices);
  }

  private static Standing better(Standing earlier, Standing later) {
    return earlier == Standing.VOTER ? earlier : later;
  }

  private int count(Predicate<Request> wanted) {
    int found = 0;
    for (Request request : requests) {
      found += wanted.test(request) ? 1 : 0;
    }
    return found;
  }
}
