package org.martlet.common.protocol;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// Announces a conditional write whose claim has not heard every primary. The silent one may have
/// a write that this one would replace without having seen it, and so no client may read that.
///
/// - Source: `docs/adr/0072-fences.md`.
/// - Shape as text: the clock of the write, and then those that it has seen, with commas.
///
/// @param at the clock of the conditional write
/// @param seen the data clocks that its claim has found, zero for no record
public record Fence(Timestamp at, ImmutableSortedSet<Timestamp> seen) {
  /// Excludes nothing.
  public static final Fence NONE = new Fence(Timestamp.ZERO, ImmutableSortedSet.of(Timestamp.ZERO));

  public Fence {
    if (seen.isEmpty()) {
      throw new IllegalArgumentException("a fence needs the clock of a state");
    }
  }

  /// Whether the write would replace this state unseen. A copy from another store is meant to lose
  /// against clients, whenever it arrives.
  public boolean overtakes(Timestamp state) {
    return at.isAfter(state) && !seen.contains(state) && !ForeignClock.is(state);
  }

  /// The same without older versions than those that were seen, which may become current again.
  public boolean excludes(Timestamp state) {
    return overtakes(state) && state.isAfter(seen.first());
  }

  /// The fence of a later write. This one's write may still be on its way, so a state that is
  /// excluded stays so, although the later claim has found it.
  public Fence next(Timestamp later, Collection<Timestamp> found) {
    return new Fence(
        later,
        ImmutableSortedSet.copyOf(
            found.stream().map(state -> excludes(state) ? seen.first() : state).toList()));
  }

  /// @throws IllegalArgumentException if the field is malformed
  public static Optional<Fence> in(Headers headers) {
    return Optional.ofNullable(headers.get(BackendHeaders.FENCE)).map(Fence::parse);
  }

  /// @throws IllegalArgumentException if the text is malformed
  public static Fence parse(String text) {
    List<Timestamp> clocks = Splitter.on(',').splitToStream(text).map(Timestamp::parse).toList();
    return new Fence(
        clocks.getFirst(), ImmutableSortedSet.copyOf(clocks.subList(1, clocks.size())));
  }

  public String text() {
    return Stream.concat(Stream.of(at), seen.stream())
        .map(Timestamp::internal)
        .collect(Collectors.joining(","));
  }
}
