package org.martlet.clusterclient.backend;

/// Reads the rows and counts of accounts and containers.
///
/// - Errors: the answer has status 503.
/// - Threads: any; blocks.
public interface ListingPages {
  /// @param request a GET for a page, or a HEAD for the counts
  /// @param newest whether to ask all devices if no majority confirms the answer
  BackendAnswer read(BackendRequest request, boolean newest) throws InterruptedException;
}
