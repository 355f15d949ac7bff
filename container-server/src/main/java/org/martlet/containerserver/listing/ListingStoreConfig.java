package org.martlet.containerserver.listing;

import java.time.Duration;
import org.martlet.common.runtime.RequestDeadline;

/// The limits of one device's listing store.
///
/// @param queueRows how many rows may wait for their commit; beyond that, changes are refused
/// @param groupRows how many rows to commit together with one sync at most
/// @param busyAfter a change that has waited longer is refused instead of applied
/// @param hungAfter if a commit takes longer, the device counts as hung
public record ListingStoreConfig(
    int queueRows, int groupRows, Duration busyAfter, Duration hungAfter) {
  public static final ListingStoreConfig DEFAULT =
      new ListingStoreConfig(
          50_000, 4_000, RequestDeadline.USUAL.inQueue(), RequestDeadline.USUAL.ofDevice());

  public ListingStoreConfig {
    if (queueRows < 1 || groupRows < 1) {
      throw new IllegalArgumentException("a queue or a group holds at least one row");
    }
    if (!busyAfter.isPositive() || !hungAfter.isPositive()) {
      throw new IllegalArgumentException("a limit on waiting is not positive");
    }
  }
}
