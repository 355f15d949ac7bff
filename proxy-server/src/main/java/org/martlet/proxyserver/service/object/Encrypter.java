package org.martlet.proxyserver.service.object;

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

  /// Encrypts one version, unless it is encrypted. Blocks; may be repeated.
  ///
  /// @param budget pays for the bytes of the body
  /// @throws org.martlet.proxyserver.service.container.Failure `RIVAL` if it has changed meanwhile
  Result encrypt(ObjectPath path, VersionId version, Budget budget) throws InterruptedException;
}
