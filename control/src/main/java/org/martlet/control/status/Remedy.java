package org.martlet.control.status;

import org.jspecify.annotations.Nullable;

/// What an operator can do about a problem.
///
/// @param command does it, on any machine of the cluster; null if there is none
/// @param localCommand completes it, on the machine that has the problem; null if there is none
record Remedy(String advice, @Nullable String command, @Nullable String localCommand) {
  static Remedy of(String advice) {
    return new Remedy(advice, null, null);
  }

  static Remedy anywhere(String advice, String command) {
    return new Remedy(advice, command, null);
  }

  static Remedy locally(String advice, String command) {
    return new Remedy(advice, null, command);
  }

  /// The same after something that has to be done or known first.
  Remedy after(String first) {
    return new Remedy(first + advice, command, localCommand);
  }
}
