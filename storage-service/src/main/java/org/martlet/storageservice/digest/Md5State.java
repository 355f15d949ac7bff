package org.martlet.storageservice.digest;

import java.security.MessageDigest;
import org.martlet.common.model.Md5;

/// The MD5 of a body so far. It takes the body in slabs of one size.
///
/// - Threads: one at a time.
interface Md5State {
  int SLAB = 32 << 10;

  /// @param slab [#SLAB] bytes
  void update(byte[] slab);

  /// Ends the body with the first bytes of that array.
  byte[] digest(byte[] rest, int count);

  static Md5State ofJdk() {
    MessageDigest md5 = Md5.digest();
    return new Md5State() {
      @Override
      public void update(byte[] slab) {
        md5.update(slab);
      }

      @Override
      public byte[] digest(byte[] rest, int count) {
        md5.update(rest, 0, count);
        return md5.digest();
      }
    };
  }
}
