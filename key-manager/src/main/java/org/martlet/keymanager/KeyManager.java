package org.martlet.keymanager;

/// Wraps short secrets with master keys that are kept outside the cluster's devices.
///
/// It caches no key: each call shows whether the master key can be used now. It never creates or
/// removes a master key.
///
/// Threads: any; blocks for a bounded time.
public interface KeyManager extends AutoCloseable {

  /// Encrypts and authenticates a secret with the newest version of a master key.
  ///
  /// @param key the manager's name for the master key
  /// @return printable ASCII without spaces. All before its last colon is the same for one version
  ///     of the key, and differs between versions.
  String wrap(String key, byte[] secret) throws KeyManagerException, InterruptedException;

  /// The secret for which [#wrap] has returned this text, with any version of the master key.
  byte[] unwrap(String key, String wrapped) throws KeyManagerException, InterruptedException;

  @Override
  void close();
}
