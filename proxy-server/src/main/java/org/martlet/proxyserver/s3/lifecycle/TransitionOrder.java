package org.martlet.proxyserver.s3.lifecycle;

import java.util.List;
import org.martlet.common.lifecycle.ClassOrder;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Expiration;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Transition;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Checks that every transition of a rule can happen: colder classes come later, and the expiration
/// comes last.
///
/// - Errors: an [S3Exception].
/// - Source: Amazon's "Constraints and considerations for transitions". Its least numbers of days
///   follow from its prices, and do not apply.
///
/// @param number of the rule in its document
record TransitionOrder(int number, Rule rule) {
  void check() {
    List<Transition> all = rule.transitions().all();
    for (int i = 0; i < all.size(); i++) {
      Transition one = all.get(i);
      checkExpiration(one);
      for (Transition other : all.subList(0, i)) {
        if (one.isOfCurrent() == other.isOfCurrent()) {
          checkPair(one, other);
        }
      }
    }
  }

  private void checkPair(Transition one, Transition other) {
    if (one.storageClass().equals(other.storageClass())) {
      throw refused("'StorageClass' must be different for transitions in the same rule.");
    }
    Transition colder = ClassOrder.isColder(one.storageClass(), other.storageClass()) ? one : other;
    Transition warmer = colder.equals(one) ? other : one;
    if (!ClassOrder.isColder(colder.storageClass(), warmer.storageClass())) {
      throw refused(
          "no transition leads between %s and %s: only Amazon's storage classes have an order."
              .formatted(other.storageClass(), one.storageClass()));
    }
    mustPrecede(
        warmer,
        colder instanceof Transition.From,
        colder.due(0),
        "that to " + colder.storageClass());
  }

  private void checkExpiration(Transition one) {
    Expiration expiration = rule.expiration().orElse(null);
    if (!one.isOfCurrent()) {
      rule.versions()
          .ifPresent(
              old ->
                  mustPrecede(
                      one, false, Days.due(0, old.days()), "the NoncurrentVersionExpiration"));
    } else if (expiration instanceof Expiration.After after) {
      mustPrecede(one, false, Days.due(0, after.days()), "the Expiration");
    } else if (expiration instanceof Expiration.From from) {
      mustPrecede(one, true, from.day(), "the Expiration");
    }
  }

  /// @param due the day of the later action, for an object of day 0
  private void mustPrecede(Transition first, boolean isDate, long due, String later) {
    if (isDate != (first instanceof Transition.From)) {
      throw refused("found mixed 'Date' and 'Days' in its Expiration and Transition actions.");
    }
    if (first.due(0) >= due) {
      throw S3Errors.invalidArgument(
          first.isOfCurrent() ? RuleReader.TRANSITION : RuleReader.OLD_TRANSITION,
          first.storageClass(),
          "Rule %d: the transition to %s must come before %s."
              .formatted(number, first.storageClass(), later));
    }
  }

  private S3Exception refused(String text) {
    return new S3Exception(ErrorCode.INVALID_REQUEST, "Rule " + number + ": " + text);
  }
}
