package org.martlet.storageservice.container;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// The user for whom an operation runs. The operation declares each [Effect] that it has, also on
/// objects that a link, a manifest or a copy refers to.
///
/// - Errors: a denial is thrown as the caller's own exception and passes through the service as it
///   is.
/// - Threads: the operation's own.
public interface Caller {
  /// The request's id, for the logs of all servers.
  String transactionId();

  /// The time when the request was received. It decides which objects have expired.
  Instant at();

  /// Returns if the caller may have this effect.
  ///
  /// @param container the facts about the container that it concerns, which may be missing
  void must(Effect effect, ContainerInfo container);

  /// Whether the caller may have this effect.
  ///
  /// @throws Failure if the rights cannot be looked up now
  default boolean may(Effect effect, ContainerInfo container) {
    try {
      must(effect, container);
      return true;
    } catch (RuntimeException denial) {
      if (denial instanceof Failure unknown && unknown.kind() != Failure.Kind.DENIED) {
        throw unknown;
      }
      return false;
    }
  }

  /// Whether a statement of a policy denies the caller this effect.
  default boolean isDenied(Effect effect, ContainerInfo container) {
    return false;
  }

  /// Whether the caller's rights to an object in this container depend on the object's tags.
  default boolean needsTags(ContainerInfo container) {
    return container.rules().needTags();
  }

  /// Whether the caller sets an account's quotas. Then they do not limit the caller's own writes.
  default boolean setsQuotasOf(String account) {
    return false;
  }

  default ObjectVisibility visibility() {
    return ObjectVisibility.CURRENT;
  }

  /// Whether a deletion leaves a delete marker while versioning is suspended, as at Amazon, even if
  /// there is no version to hide.
  default boolean marksAllDeletions() {
    return true;
  }

  /// Whether the caller's response to a deletion is the same if there was no object.
  default boolean ignoresMissing() {
    return false;
  }

  /// Whether the caller writes only copies that a deletion needs. Full devices take those.
  default boolean writesForDeletion() {
    return false;
  }

  /// The clock of the caller's PUT or DELETE, if another cluster has chosen it.
  default Optional<Timestamp> givenClock() {
    return Optional.empty();
  }

  /// The origin of the caller's changes, for events.
  default Origin origin() {
    return Origin.CLUSTER;
  }

  /// Reports an error that the body of a response shows, after its status has been sent.
  default void failedLate(int status, Throwable why) {}

  /// Reports the storage policy that the operation used.
  void concerns(int policyIndex);

  /// The same caller after a link sent it to the target: if the caller may not read that, the
  /// denial names the target.
  default Caller sentTo(ObjectPath target) {
    return this;
  }
}
