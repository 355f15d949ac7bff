package org.martlet.keymanager;

import org.martlet.keymanager.KeyManagerException.Kind;

/// Wraps with keys that a server hands out. It fetches the key for each call, and keeps none.
record FetchingManager(Source source) implements KeyManager {

  enum Purpose {
    WRAP,
    UNWRAP
  }

  /// A server whose keys have no versions.
  interface Source {
    byte[] fetch(String key, Purpose purpose) throws KeyManagerException, InterruptedException;
  }

  @Override
  public String wrap(String key, byte[] secret) throws KeyManagerException, InterruptedException {
    return fetch(key, Purpose.WRAP).wrap(secret);
  }

  @Override
  public byte[] unwrap(String key, String wrapped)
      throws KeyManagerException, InterruptedException {
    String problem = "the key " + key + " is not the one that wrapped the text, or that is damaged";
    return fetch(key, Purpose.UNWRAP)
        .unwrap(wrapped)
        .orElseThrow(() -> new KeyManagerException(Kind.NO_KEY, problem));
  }

  private MasterKey fetch(String key, Purpose purpose)
      throws KeyManagerException, InterruptedException {
    byte[] material = source.fetch(key, purpose);
    if (material.length < MasterKey.BYTES) {
      throw new KeyManagerException(
          Kind.NO_KEY, "the key " + key + " has " + material.length * 8 + " bits: make one of 256");
    }
    return new MasterKey(material);
  }

  @Override
  public void close() {}
}
