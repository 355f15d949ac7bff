package org.martlet.common.lifecycle;

import java.util.List;

/// The transitions of a rule, in the owner's order.
///
/// @param archivesSmall whether objects of any size go to `GLACIER` and `DEEP_ARCHIVE`: Amazon's
///     `varies_by_storage_class`. It is the same in all rules of a container
public record Transitions(List<Transition> all, boolean archivesSmall) {
  public static final Transitions NONE = new Transitions(List.of(), false);

  public Transitions {
    all = List.copyOf(all);
  }
}
