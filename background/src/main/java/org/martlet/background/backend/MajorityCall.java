package org.martlet.background.backend;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;

/// A step of the protocols that services share with proxies.
@FunctionalInterface
public interface MajorityCall<T> {
  T run() throws InterruptedException, Refusal;

  /// Runs it, with the faults of a service.
  ///
  /// @param subject for the message
  @CanIgnoreReturnValue
  static <T> T about(ObjectPath subject, MajorityCall<T> call) throws ReplicaFault {
    try {
      return call.run();
    } catch (Refusal refusal) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, subject + ": too few of its replicas agree", refusal);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, subject + ": interrupted", e);
    }
  }
}
