package org.martlet.common.config;

import java.util.Optional;

/// A key that was read, with its value.
///
/// @param table the dotted name of its table; empty for the top
/// @param key its name in the table
/// @param value the value in TOML; secrets are hidden
/// @param kind what happens if nobody sets it
/// @param isSet whether the file sets it
/// @param isFree whether it is in a table that may exist any number of times, even zero
/// @param givenBy the variable that sets it, or [ClusterValues#ORIGIN]
public record ConfigEntry(
    String table,
    String key,
    String value,
    Kind kind,
    boolean isSet,
    boolean isFree,
    Optional<String> givenBy) {
  /// What happens if the key is missing.
  public enum Kind {
    /// It has a default.
    DEFAULTED,
    /// This is an error.
    REQUIRED,
    /// It has no value. For tables with free names or in any number: there is none.
    OPTIONAL
  }

  /// Whether the key has tables, whose keys are entries of their own.
  public boolean isTables() {
    return kind == Kind.OPTIONAL && (value.equals("[]") || value.equals("{}"));
  }

  /// The dotted name of the key.
  public String path() {
    return table.isEmpty() ? key : table + "." + key;
  }
}
