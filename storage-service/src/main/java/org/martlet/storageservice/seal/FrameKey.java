package org.martlet.storageservice.seal;

import javax.crypto.SecretKey;

/// The key of one body, with what it takes to use it.
record FrameKey(SecretKey secret, Ciphers ciphers, FrameBuffers buffers) {
  void seal(long number, byte[] plain, int from, int length, byte[] frame, int to) {
    ciphers.seal(secret, Ciphers.nonce(Ciphers.FRAME, number), plain, from, length, frame, to);
  }

  /// @return false if it is not this body's frame of this number
  boolean open(long number, byte[] frame, int length, byte[] plain) {
    return ciphers.open(secret, Ciphers.nonce(Ciphers.FRAME, number), frame, length, plain);
  }

  @Override
  public String toString() {
    return "FrameKey[hidden]";
  }
}
