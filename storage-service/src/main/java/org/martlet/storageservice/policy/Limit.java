package org.martlet.storageservice.policy;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;

/// What a credential allows at most, whatever rights its [Principal] has. Neither an ACL nor a
/// policy can lift a limit.
public sealed interface Limit {
  Limit NONE = new None();
  Limit READ_ONLY = new ReadOnly();
  Limit REPLICATION = new Replication();

  /// What both limits allow.
  static Limit both(Limit first, Limit second) {
    if (second instanceof None) {
      return first;
    }
    return first instanceof None ? second : new Both(first, second);
  }

  /// The policies that must all allow an effect.
  static List<IdentityPolicy> policies(Limit limit) {
    return switch (limit) {
      case Policy one -> List.of(one.policy());
      case Both both ->
          Stream.concat(policies(both.first()).stream(), policies(both.second()).stream()).toList();
      default -> List.of();
    };
  }

  /// What the policy of a key or a session allows.
  record Policy(IdentityPolicy policy) implements Limit {}

  /// See [#both].
  record Both(Limit first, Limit second) implements Limit {}

  /// All rights of the principal.
  record None() implements Limit {}

  /// Nothing that changes anything.
  record ReadOnly() implements Limit {}

  /// Reads, and the writes of replication.
  record Replication() implements Limit {}

  /// The objects to which a signature with a TempURL key gives access. The limit also holds for
  /// targets of links and manifests.
  ///
  /// @param container null for an account's key, which opens all containers
  /// @param opensSegments whether the segments of a static large object may lie anywhere in the
  ///     account. Whoever grants this must make sure which manifest is read
  record KeyScope(String account, @Nullable String container, boolean opensSegments)
      implements Limit {
    public KeyScope(String account, @Nullable String container) {
      this(account, container, false);
    }

    public KeyScope withSegments() {
      return new KeyScope(account, container, true);
    }

    /// Whether it opens this object as a segment of a static large object.
    public boolean containsSegment(ObjectPath path) {
      return opensSegments && path.account().equals(account) && path.object() != null;
    }

    public boolean contains(ObjectPath path) {
      return path.account().equals(account)
          && path.container() != null
          && (container == null || container.equals(path.container()));
    }
  }
}
