package org.martlet.storageservice.mirror.martlet;

import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Differences;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;

/// What a destination does with an offer: a pure function of the two states.
///
/// @param receipt the answer, once the steps are done
record Plan(List<Step> steps, Receipt receipt) {
  static final String NO_CONSENT =
      "The destination does not let sources remove versions or weaken locks. Its operator can allow that with 'martlet mirror accept-removals'.";

  enum Step {
    /// Stores the body or the delete marker.
    CREATE,
    REMOVE,
    METADATA,
    TAGS,
    ACL,
    LOCKS
  }

  /// @param consents whether the bucket accepts removals
  static Plan of(Offer offer, VersionState here, boolean consents, Instant now) {
    VersionState there = offer.state();
    if (there.kind() == VersionState.Kind.REMOVED) {
      return removal(there, here, consents);
    }
    // Of all versions, only `null` can be written again.
    boolean isRewritten = there.version().isNull() && there.clock().ticks() > here.clock().ticks();
    if (here.kind() == VersionState.Kind.NONE || (isRewritten && !here.exists())) {
      return offer.terms().creates() ? doing(Step.CREATE) : answer(Receipt.Kind.ABSENT, "");
    }
    if (!here.exists()) {
      return answer(Receipt.Kind.AHEAD, "It was removed at the destination.");
    }
    if (isRewritten && consents && offer.terms().weakens()) {
      return doing(Step.CREATE);
    }
    if (!there.version().isNull() && there.kind() != here.kind()) {
      // An expiry that removes a version leaves a delete marker with its id.
      return there.kind() == VersionState.Kind.MARKER
          ? removal(there, here, consents)
          : answer(Receipt.Kind.AHEAD, "It has expired at the destination.");
    }
    if (!isSameWrite(there, here)) {
      return answer(
          Receipt.Kind.REFUSED, "The destination has another version with this id, and keeps it.");
    }
    return here.content()
        .map(own -> amendment(offer, own, consents, now))
        .orElseGet(() -> answer(Receipt.Kind.SAME, ""));
  }

  private static boolean isSameWrite(VersionState there, VersionState here) {
    return (!there.version().isNull()
            || there.clock().ticks() == here.clock().ticks()
            // An import rounds the date.
            || ForeignClock.is(there.clock()) != ForeignClock.is(here.clock()))
        && there
            .content()
            .map(VersionContent::payload)
            .equals(here.content().map(VersionContent::payload));
  }

  private static Plan removal(VersionState there, VersionState here, boolean consents) {
    if (there.version().isNull() && !there.clock().isAfter(here.clock())) {
      return here.exists()
          ? answer(Receipt.Kind.AHEAD, "The destination has a later version null.")
          : answer(Receipt.Kind.SAME, "");
    }
    if (here.exists()) {
      return consents ? doing(Step.REMOVE) : answer(Receipt.Kind.REFUSED, NO_CONSENT);
    }
    // A tombstone keeps a late copy out. Devices write none for an unknown version that can be
    // locked.
    boolean guards =
        consents && here.kind() == VersionState.Kind.NONE && !there.version().isLockable();
    return new Plan(guards ? List.of(Step.REMOVE) : List.of(), Receipt.SAME);
  }

  private static Plan amendment(Offer offer, VersionContent here, boolean consents, Instant now) {
    VersionContent there = offer.content();
    List<Step> steps = new ArrayList<>();
    Optional<String> refusal = Optional.empty();
    if (there.modified().ticks() > here.modified().ticks()) {
      refusal = againstMetadata(there, here, consents, now);
      if (refusal.isEmpty()) {
        steps.add(Step.METADATA);
      }
    }
    if (isLater(there, here, Register.TAGS)) {
      steps.add(Step.TAGS);
    }
    if (isLater(there, here, Register.ACL)) {
      steps.add(Step.ACL);
    }
    var locks = new LockChanges(there, here::register);
    boolean weakens = offer.terms().weakens();
    if (!locks.due(weakens && consents).isEmpty()) {
      steps.add(Step.LOCKS);
    }
    if (!locks.due(weakens).equals(locks.due(weakens && consents))) {
      refusal = Optional.of(NO_CONSENT);
    }
    Receipt done = steps.isEmpty() ? likeness(there, here) : Receipt.CHANGED;
    return new Plan(
        steps, refusal.map(reason -> new Receipt(Receipt.Kind.PARTLY, reason)).orElse(done));
  }

  private static boolean isLater(VersionContent one, VersionContent other, Register kind) {
    return one.register(kind).clock().isAfter(other.register(kind).clock());
  }

  private static Optional<String> againstMetadata(
      VersionContent there, VersionContent here, boolean consents, Instant now) {
    if (!there.metadata().equals(here.metadata()) && LockChanges.isLocked(here, now)) {
      return Optional.of("The version is locked at the destination, and so is its metadata.");
    }
    return consents || vital(there).equals(vital(here))
        ? Optional.empty()
        : Optional.of("The new metadata would change the version's content. " + NO_CONSENT);
  }

  /// The metadata without which the content is lost: the place of segments, and the wrapped keys of
  /// Amazon's client-side encryption.
  private static Map<String, String> vital(VersionContent content) {
    return Maps.filterKeys(
        content.metadata(),
        name -> name.equals(VersionContent.SEGMENTS) || name.startsWith("x-object-meta-x-amz-"));
  }

  /// Grants are lost on the way, and either side may encrypt what it has stored.
  private static Receipt likeness(VersionContent there, VersionContent here) {
    Differences all = there.likeness().against(here.likeness());
    Differences found =
        here.sealing() == VersionContent.Sealing.NONE ? all : all.without(Aspect.ENCRYPTION);
    boolean isAhead =
        !found.without(Aspect.ACL, Aspect.ENCRYPTION).isEmpty()
            || (found.has(Aspect.ACL) && isLater(here, there, Register.ACL));
    return new Receipt(isAhead ? Receipt.Kind.AHEAD : Receipt.Kind.SAME, found.sentences());
  }

  private static Plan doing(Step step) {
    return new Plan(List.of(step), Receipt.CHANGED);
  }

  private static Plan answer(Receipt.Kind kind, String text) {
    return new Plan(List.of(), new Receipt(kind, text));
  }
}
