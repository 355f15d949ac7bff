package org.martlet.launcher.store.model;

/// A bucket's lifecycle rule, as far as it removes anything. With 0 days, it lacks that element.
///
/// @param newer `NewerNoncurrentVersions`
/// @param needsTag whether it selects only versions with the tag
public record Rule(int days, int noncurrentDays, int newer, int uploadDays, boolean needsTag) {
  public static final Rule NONE = new Rule(0, 0, 0, 0, false);
}
