package org.martlet.common.protocol;

/// A storage policy, which decides how to store the objects of a container. Each policy has an
/// object ring of its own.
///
/// @param index 0 or more; the ring file is `object.ring.gz` for 0, else `object-<index>.ring.gz`
/// @param name what clients write in `X-Storage-Policy`; compared without case
/// @param isDefault whether it applies to containers without a policy of their own; exactly one
///     policy is the default
/// @param deprecated no new containers may use it
/// @param consistency of its objects, and of the listings and settings of its containers
public record StoragePolicy(
    int index, String name, boolean isDefault, boolean deprecated, Consistency consistency) {
  public StoragePolicy {
    if (index < 0) {
      throw new IllegalArgumentException("a policy index is negative: " + index);
    }
    if (name.isEmpty() || !name.chars().allMatch(StoragePolicy::nameCharacter)) {
      throw new IllegalArgumentException(
          "a policy name has letters, digits and dashes only: " + name);
    }
    if (isDefault && deprecated) {
      throw new IllegalArgumentException("policy " + name + " is both default and deprecated");
    }
  }

  /// A policy whose configuration says nothing about consistency.
  public StoragePolicy(int index, String name, boolean isDefault, boolean deprecated) {
    this(index, name, isDefault, deprecated, Consistency.AVAILABLE);
  }

  private static boolean nameCharacter(int c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  }

  /// The base name of this policy's ring file.
  public String ringName() {
    return index == 0 ? "object" : "object-" + index;
  }
}
