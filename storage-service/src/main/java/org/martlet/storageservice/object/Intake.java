package org.martlet.storageservice.object;

import org.martlet.common.http.Body;
import org.martlet.common.model.ByteSize;
import org.martlet.storageservice.container.SizeFailure;
import org.martlet.storageservice.digest.Md5Groups;

/// Receives the bodies of clients.
///
/// @param maxSize the largest body that is stored, inclusive
public record Intake(ByteSize maxSize, Md5Groups hashing) {
  /// @throws SizeFailure if the announced length is too large
  ClientContent open(Body body) {
    if (body.length() > maxSize.bytes()) {
      throw new SizeFailure("Your request is too large.", body.length(), maxSize.bytes());
    }
    return new ClientContent(body, this);
  }
}
