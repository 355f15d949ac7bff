package org.martlet.control.admission;

import java.security.cert.X509Certificate;

/// What a new machine has to recognise its cluster, and to be admitted to it.
public sealed interface Credential permits JoinToken, JoinSecret {
  /// Whether this is the authority of the right cluster.
  ///
  /// @param voucher what the server has sent with it; empty if it has no join secret
  boolean recognises(X509Certificate authority, String voucher);

  /// The header `Authorization` for a server of that authority. Nobody else may see it.
  String authorization(X509Certificate authority);

  /// The likely cause if a server is not recognised.
  String stranger();
}
