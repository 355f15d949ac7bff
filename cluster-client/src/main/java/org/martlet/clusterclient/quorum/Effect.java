package org.martlet.clusterclient.quorum;

import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;

/// What the decision about a change wants its driver to do next.
///
/// A *slot* is one of the n copies that are wanted; a device that replaces a failed one works in
/// the same slot. A *round* begins at 1. [Repeat] starts the next one, and answers from an earlier
/// round are ignored.
///
/// The answer in an *optional* slot counts, but the decision waits for it only if it needs it, and
/// no other device replaces one that fails. Such slots are for devices that are late or fail often,
/// and for the primaries of earlier rings. A device that stands in for one gets a further slot.
public sealed interface Effect extends UploadEffect {
  /// For this slot, ask the next device that was not asked in this round. If there is none left,
  /// tell the decision.
  record Ask(int slot) implements Effect {}

  /// The decision now waits for this optional slot: ask its device, if that was put off.
  record Need(int slot) implements Effect {}

  /// Use a later clock than this one, and start over: ask a device for every slot.
  record Repeat(Timestamp above) implements Effect {}

  /// Tell the decision when the short grace for the others is over, counted from now.
  record Grace() implements Effect {}

  /// The decision is final; further events change nothing.
  ///
  /// @param abort whether requests that are still running must not take effect
  record Finish(Outcome outcome, boolean abort) implements Effect {}

  /// What to tell the client.
  ///
  /// @param status 503 if too few agreed
  /// @param vote the chosen answer, null if there is none
  /// @param lacksMajority whether it was decided without a majority
  record Outcome(int status, @Nullable Vote vote, boolean lacksMajority) {
    static final Outcome UNAVAILABLE = new Outcome(503, null);

    public Outcome(int status, @Nullable Vote vote) {
      this(status, vote, false);
    }

    public boolean isSuccess() {
      return status / 100 == 2;
    }
  }
}
