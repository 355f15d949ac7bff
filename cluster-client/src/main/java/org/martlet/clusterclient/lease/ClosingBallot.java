package org.martlet.clusterclient.lease;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.util.Optional;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;

/// One attempt to decide about the deletion of a container, and the two entries of its metadata
/// that hold such attempts. Replicas merge entries by clock and then by value, so each entry keeps
/// the highest ballot.
///
/// - Shape: the mark is `<clock> <id> closing` or `<clock> <id> open`. The verdict is
///   `<clock> <id> open`, or `<clock> <id> <clock of the deletion>`.
///
/// @param id differs from that of every other ballot; has no spaces
record ClosingBallot(Timestamp clock, String id) {
  private static final String MARK = ListingAttributes.CLOSING;
  private static final String VERDICT = MARK + "-Verdict";
  private static final String AFTER = MARK + "-After";
  private static final String CLOSING = "closing";

  /// Sorts after [#CLOSING], so it replaces the mark of its own ballot.
  private static final String OPEN = "open";

  /// A ballot above all that these settings show.
  static ClosingBallot above(Settings settings, String id) {
    ListingHead head = ListingHead.of(settings);
    Timestamp last = ListingHead.parse(word(settings, MARK, 0));
    return new ClosingBallot(
        Timestamp.max(last, Timestamp.max(head.put(), head.deleted())).nextTick(), id);
  }

  /// The ballot that has marked the container as closing; empty if it is open, or does not exist.
  static Optional<ClosingBallot> in(Settings settings) {
    return settings.exists() && word(settings, MARK, 2).equals(CLOSING)
        ? Optional.of(
            new ClosingBallot(ListingHead.parse(word(settings, MARK, 0)), word(settings, MARK, 1)))
        : Optional.empty();
  }

  /// The deletion that the last verdict has proposed, unless it has been carried out.
  static Optional<Timestamp> proposalIn(Settings settings) {
    return Optional.of(ListingHead.parse(word(settings, VERDICT, 2)))
        .filter(deletion -> deletion.isAfter(ListingHead.of(settings).deleted()));
  }

  /// The entry that makes every deletion which finds it later than a change with this clock.
  static Headers announcing(Timestamp change) {
    return Headers.of(AFTER, change.internal());
  }

  /// The latest clock of a change that is stored, or may still arrive.
  static Timestamp lastChangeIn(Settings settings) {
    return Timestamp.max(
        ListingHead.of(settings).put(), ListingHead.parse(word(settings, AFTER, 0)));
  }

  private static String word(Settings settings, String entry, int index) {
    String value = settings.headers().getOr(entry, "");
    return Iterables.get(Splitter.on(' ').split(value), index, "");
  }

  /// Whether a majority shows this ballot, and no higher one.
  boolean leads(Settings settings) {
    return settings.isConfirmed() && in(settings).equals(Optional.of(this));
  }

  Headers closing() {
    return entry(MARK, CLOSING);
  }

  Headers open() {
    return entry(MARK, OPEN);
  }

  /// @param deletion empty if the container shall stay
  Headers verdict(Optional<Timestamp> deletion) {
    return entry(VERDICT, deletion.map(Timestamp::internal).orElse(OPEN));
  }

  private Headers entry(String name, String word) {
    return Headers.of(name, clock.normal() + " " + id + " " + word);
  }
}
