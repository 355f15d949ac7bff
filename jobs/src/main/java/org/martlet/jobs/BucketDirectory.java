package org.martlet.jobs;

import java.util.List;

/// The accounts and containers of a [Catalog].
public interface BucketDirectory {
  /// In any order that stays the same.
  List<String> accounts(String after) throws InterruptedException;

  List<String> containers(String account, String after) throws InterruptedException;
}
