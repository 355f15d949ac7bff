package org.martlet.storageservice.object;

import java.util.function.LongConsumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.VersionId;

/// Encrypts stored objects in place.
public interface Encrypter {
  /// The transaction id of this work, for the logs of servers.
  String TRANSACTION = "encrypt-stored";

  /// What was found.
  enum Result {
    ENCRYPTED_NOW,
    ENCRYPTED_BEFORE,
    MISSING
  }

  /// The job that a call belongs to.
  ///
  /// @param budget pays for the bytes of bodies, and for the requests about segments
  /// @param coversAccount whether it comes to all containers of the account anyway
  /// @param segments hears the size of each part or segment that is encrypted on the way
  record Work(Budget budget, boolean coversAccount, LongConsumer segments) {}

  /// Encrypts one version, unless it is encrypted. Its parts or segments come first, wherever they
  /// are. Blocks; may be repeated.
  ///
  /// @throws org.martlet.storageservice.container.Failure `RIVAL` if it has changed meanwhile
  Result encrypt(ObjectPath path, VersionId version, Work work) throws InterruptedException;
}
