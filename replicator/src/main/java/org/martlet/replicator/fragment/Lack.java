package org.martlet.replicator.fragment;

import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;

/// A fragment that the local device lacks.
///
/// @param other any fragment of the same body
record Lack(Survey.Gap gap, ListedFragment other, Spread spread) {
  FragmentName name() {
    return other.name().body().fragment(gap.own().index());
  }

  long length() {
    return other.length();
  }
}
