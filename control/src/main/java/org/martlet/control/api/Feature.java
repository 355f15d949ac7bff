package org.martlet.control.api;

import java.util.List;

/// What goes wrong beside proxies or servers of an earlier release, and is refused while one
/// answers.
public enum Feature {
  GROUPS_OF_ACCOUNTS(4, false, "would refuse the users of an account that has such a group"),
  DISABLED_GROUPS(4, false, "would ignore that a group is disabled"),
  LOCKED_OUT_GROUPS(5, false, "would let the group's members in"),
  REMOTE_OPTIONS(5, true, "would not know this remote's options"),
  SEGMENT_REMOVAL(5, true, "would not tell what they rename or copy meanwhile");

  private final int generation;
  private final boolean concernsStorage;
  private final String harm;

  Feature(int generation, boolean concernsStorage, String harm) {
    this.generation = generation;
    this.concernsStorage = concernsStorage;
    this.harm = harm;
  }

  /// The first that has it: see `Version`.
  public int generation() {
    return generation;
  }

  /// Whether storage servers must know it, beside the proxies.
  public boolean concernsStorage() {
    return concernsStorage;
  }

  /// The message for operators.
  public String refusal(List<String> older) {
    return "These servers run an earlier release, and %s: %s. Upgrade them first."
        .formatted(harm, String.join(", ", older));
  }
}
