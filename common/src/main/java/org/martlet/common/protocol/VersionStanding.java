package org.martlet.common.protocol;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// The state of a version that can be locked, from a device's answer to a claim. Of several
/// answers, the one with the latest decision counts.
///
/// - Shape: the decision's timestamp, a space, and the state in lower-case letters.
///
/// @param at the time of the last decision; zero for never
public record VersionStanding(Timestamp at, State state) {
  /// The last decision. If there were two at the same moment, the later constant counts.
  public enum State {
    /// The device does not have the version.
    ABSENT,
    FREE,
    LOCKED,
    /// The version will be removed; maybe not all devices know this yet.
    REMOVING,
    GONE
  }

  /// The device does not have the version.
  public static VersionStanding absent() {
    return new VersionStanding(Timestamp.ZERO, State.ABSENT);
  }

  /// There is a tombstone: nothing comes after it.
  public static VersionStanding gone() {
    return new VersionStanding(Timestamp.ofTicks(Timestamp.MAX_TICKS), State.GONE);
  }

  /// The state that counts, from the answers of several devices; empty if one of them lacks the state.
  ///
  /// @throws IllegalArgumentException if an answer is invalid
  public static Optional<VersionStanding> latest(Collection<Headers> answers) {
    if (answers.stream().anyMatch(headers -> !headers.contains(BackendHeaders.REMOVAL))) {
      return Optional.empty();
    }
    return answers.stream()
        .map(headers -> parse(headers.getOr(BackendHeaders.REMOVAL, "")))
        .max(Comparator.comparing(VersionStanding::at).thenComparing(VersionStanding::state));
  }

  private static VersionStanding parse(String text) {
    String[] words = text.split(" ", 2);
    if (words.length < 2) {
      throw new IllegalArgumentException("not the standing of a version: " + text);
    }
    return new VersionStanding(
        Timestamp.parse(words[0]), State.valueOf(words[1].toUpperCase(Locale.ROOT)));
  }

  /// Whether the version will be removed, or is removed already.
  public boolean isToGo() {
    return state == State.REMOVING || state == State.GONE;
  }

  @Override
  public String toString() {
    return at.internal() + " " + state.name().toLowerCase(Locale.ROOT);
  }
}
