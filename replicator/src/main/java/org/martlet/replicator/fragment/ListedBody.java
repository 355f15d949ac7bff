package org.martlet.replicator.fragment;

import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.ListedFragment;

/// A body as the lists of devices show it.
///
/// @param fragment any of its fragments
record ListedBody(ListedFragment fragment, Spread spread) {
  BodyName name() {
    return fragment.name().body();
  }
}
