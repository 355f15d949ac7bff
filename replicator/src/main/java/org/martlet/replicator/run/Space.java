package org.martlet.replicator.run;

/// Data that is replicated or repaired separately.
///
/// @param policy of objects or bodies; 0 for listings
public record Space(Kind kind, int policy) implements Comparable<Space> {
  /// The kind of data.
  public enum Kind {
    OBJECTS,
    CONTAINERS,
    ACCOUNTS,
    /// The bodies of a policy with erasure coding.
    FRAGMENTS,
    /// Whole copies of bodies in a replicated policy, whose records are in another policy.
    BODIES
  }

  public static final Space CONTAINERS = new Space(Kind.CONTAINERS, 0);
  public static final Space ACCOUNTS = new Space(Kind.ACCOUNTS, 0);

  public Space {
    boolean listings = kind == Kind.CONTAINERS || kind == Kind.ACCOUNTS;
    if (policy < 0 || (listings && policy != 0)) {
      throw new IllegalArgumentException("no such space: " + kind + " of policy " + policy);
    }
  }

  public static Space objects(int policy) {
    return new Space(Kind.OBJECTS, policy);
  }

  /// The space that has the name of this one's ring.
  public Space ring() {
    return kind == Kind.BODIES ? objects(policy) : this;
  }

  @Override
  public int compareTo(Space other) {
    int byKind = kind.compareTo(other.kind);
    return byKind != 0 ? byKind : Integer.compare(policy, other.policy);
  }

  /// `object`, `object-1`, `container`, `account`, `fragments-1`, `bodies-1`.
  @Override
  public String toString() {
    String suffix = policy == 0 ? "" : "-" + policy;
    return switch (kind) {
      case OBJECTS -> "object" + suffix;
      case FRAGMENTS -> "fragments" + suffix;
      case BODIES -> "bodies" + suffix;
      case CONTAINERS -> "container";
      case ACCOUNTS -> "account";
    };
  }
}
