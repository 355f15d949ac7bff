package org.martlet.storageservice;

import java.util.Collection;

/// Tells all proxies that cached content is outdated. Each name has a mark, which it shares with
/// some others. Content that was read under another mark must be read again.
///
/// - Errors: a `Failure` if servers do not answer.
/// - Threads: any; blocks.
public interface ChangeMarks {
  /// The present mark of a name; this usually takes no request.
  String mark(String name);

  /// Whether content must not be used unless it is known to be current.
  default boolean isStrong() {
    return false;
  }

  /// Replaces the marks of these names, and returns when no proxy has the old ones any more.
  void changeMarks(Collection<String> names) throws InterruptedException;
}
