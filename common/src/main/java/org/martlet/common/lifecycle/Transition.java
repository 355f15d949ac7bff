package org.martlet.common.lifecycle;

/// When objects or versions get another storage class.
public sealed interface Transition {
  String storageClass();

  /// Current objects, this many days after they were written.
  ///
  /// @param days 0 or more
  record After(String storageClass, int days) implements Transition {}

  /// Current objects from a certain day on, whatever their age is.
  record From(String storageClass, long day) implements Transition {}

  /// A `NoncurrentVersionTransition`.
  ///
  /// @param days 0 or more, counted from when another version took their place
  /// @param newer old versions of the same object that do not move; the newest ones
  record Noncurrent(String storageClass, int days, int newer) implements Transition {}

  default boolean isOfCurrent() {
    return !(this instanceof Noncurrent);
  }

  /// The day from which it is due.
  ///
  /// @param since the day from which the age counts
  default long due(long since) {
    return switch (this) {
      case After after -> Days.due(since, after.days);
      case From from -> from.day;
      case Noncurrent old -> Days.due(since, old.days);
    };
  }
}
