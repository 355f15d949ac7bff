package org.martlet.common.protocol;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;

/// Announces a conditional write. A handoff or a silent primary may have a failed write that this
/// one would replace without having seen it, and so no client may read that.
///
/// - Source: `docs/adr/0072-fences.md` and `docs/adr/0096-one-write-one-version.md`.
/// - Shape as text: the clock of the write, and then those that it has seen, with commas.
///
/// @param at the clock of the conditional write
/// @param seen the data clocks that its claim has found, zero for no record
/// @param missedAt the clock of the last conditional write whose claim has missed a primary
public record Fence(Timestamp at, ImmutableSortedSet<Timestamp> seen, Timestamp missedAt) {
  /// Excludes nothing.
  public static final Fence NONE = parse("0,0");

  public Fence {
    if (seen.isEmpty()) {
      throw new IllegalArgumentException("a fence needs the clock of a state");
    }
  }

  /// Whether the write would replace this state unseen. A copy from another store is meant to lose
  /// against clients, whenever it arrives.
  public boolean excludes(Timestamp state) {
    return at.isAfter(state)
        && state.isAfter(Timestamp.ZERO)
        && !seen.contains(state)
        && !ForeignClock.is(state);
  }

  /// Whether this write, or an earlier conditional one, may have missed a state that a primary had.
  public boolean mayHaveMissed(Timestamp state) {
    return missedAt.isAfter(state) && excludes(state);
  }

  /// The fence of a later write. This one's write may still be on its way, so a state that is
  /// excluded stays so, although the later claim has found it.
  public Fence next(Timestamp later, Collection<Timestamp> found, boolean hasHeardAll) {
    return new Fence(
        later,
        ImmutableSortedSet.copyOf(
            found.stream().map(state -> excludes(state) ? seen.first() : state).toList()),
        hasHeardAll ? missedAt : later);
  }

  /// @throws IllegalArgumentException if a field is malformed
  public static Optional<Fence> in(Function<String, @Nullable String> fields) {
    Optional<Timestamp> missedAt =
        Optional.ofNullable(fields.apply(BackendHeaders.FENCE_MISSED)).map(Timestamp::parse);
    return Optional.ofNullable(fields.apply(BackendHeaders.FENCE))
        .map(Fence::parse)
        .map(fence -> new Fence(fence.at, fence.seen, missedAt.orElse(fence.at)));
  }

  /// Reads the fence of a claim that has missed a primary.
  ///
  /// @throws IllegalArgumentException if the text is malformed
  public static Fence parse(String text) {
    List<Timestamp> clocks = Splitter.on(',').splitToStream(text).map(Timestamp::parse).toList();
    Timestamp at = clocks.getFirst();
    return new Fence(at, ImmutableSortedSet.copyOf(clocks.subList(1, clocks.size())), at);
  }

  /// The fields of a message or a record that [#in] reads.
  public Map<String, String> fields() {
    String text =
        Stream.concat(Stream.of(at), seen.stream())
            .map(Timestamp::internal)
            .collect(Collectors.joining(","));
    return missedAt.equals(at)
        ? Map.of(BackendHeaders.FENCE, text)
        : Map.of(BackendHeaders.FENCE, text, BackendHeaders.FENCE_MISSED, missedAt.internal());
  }
}
