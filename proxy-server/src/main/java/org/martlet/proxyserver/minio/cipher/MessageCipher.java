package org.martlet.proxyserver.minio.cipher;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;

/// Encrypts and decrypts messages with a password: the secret key that signs the request.
///
/// - Shape: a salt of 32 bytes, the id of the [CipherSuite], a nonce of 8 bytes, and fragments of
///   16,384 bytes and a tag; the last may be shorter. A fragment's nonce is the message's and its
///   number, from 1, as 4 bytes in little-endian order. Its associated data is one byte, 0x80 for
///   the last and else 0, and the tag of an empty fragment with the number 0.
/// - Source: the traffic between mc 2025-08-13 and MinIO 2025-01-20.
/// - Bounds: callers limit the bytes.
/// - Threads: any; blocks.
public final class MessageCipher {
  private static final int SALT_BYTES = 32;
  private static final int HEADER_BYTES = SALT_BYTES + 1 + 8;
  private static final int FRAGMENT_BYTES = 16 << 10;
  private static final int ENCRYPTED_FRAGMENT_BYTES = FRAGMENT_BYTES + CipherSuite.TAG_BYTES;

  /// Runs [CipherSuite#key]. A client can pass just that; a server bounds the work.
  public interface Derivation {
    byte[] key(CipherSuite suite, String password, byte[] salt) throws InterruptedException;
  }

  private final Derivation derivation;
  private final RandomGenerator random;

  public MessageCipher(Derivation derivation, RandomGenerator random) {
    this.derivation = derivation;
    this.random = random;
  }

  public byte[] encrypt(CipherSuite suite, String password, byte[] text)
      throws InterruptedException {
    byte[] header = new byte[HEADER_BYTES];
    random.nextBytes(header);
    header[SALT_BYTES] = suite.id();
    return Bytes.concat(
        header, run(Cipher.ENCRYPT_MODE, suite, password, header, text).orElseThrow());
  }

  /// @return empty if the message is damaged, or was encrypted with another password
  public Optional<byte[]> decrypt(String password, byte[] message) throws InterruptedException {
    int lastFragment = (message.length - HEADER_BYTES - 1) % ENCRYPTED_FRAGMENT_BYTES + 1;
    Optional<CipherSuite> suite =
        lastFragment < CipherSuite.TAG_BYTES
            ? Optional.empty()
            : CipherSuite.of(message[SALT_BYTES]);
    if (suite.isEmpty()) {
      return Optional.empty();
    }
    byte[] fragments = Arrays.copyOfRange(message, HEADER_BYTES, message.length);
    return run(
        Cipher.DECRYPT_MODE,
        suite.get(),
        password,
        Arrays.copyOf(message, HEADER_BYTES),
        fragments);
  }

  private Optional<byte[]> run(
      int mode, CipherSuite suite, String password, byte[] header, byte[] input)
      throws InterruptedException {
    byte[] key = derivation.key(suite, password, Arrays.copyOf(header, SALT_BYTES));
    int size = mode == Cipher.ENCRYPT_MODE ? FRAGMENT_BYTES : ENCRYPTED_FRAGMENT_BYTES;
    int count = Math.max(1, Math.ceilDiv(input.length, size));
    ByteArrayOutputStream output = new ByteArrayOutputStream(input.length);
    try {
      byte[] firstTag = suite.cipher(Cipher.ENCRYPT_MODE, key, nonce(header, 0)).doFinal();
      for (int number = 1; number <= count; number++) {
        Cipher cipher = suite.cipher(mode, key, nonce(header, number));
        cipher.updateAAD(new byte[] {(byte) (number == count ? 0x80 : 0)});
        cipher.updateAAD(firstTag);
        int from = (number - 1) * size;
        output.writeBytes(cipher.doFinal(input, from, Math.min(size, input.length - from)));
      }
      return Optional.of(output.toByteArray());
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks the cipher of " + suite, e);
    }
  }

  private static byte[] nonce(byte[] header, int number) {
    return Bytes.concat(
        Arrays.copyOfRange(header, SALT_BYTES + 1, HEADER_BYTES),
        Ints.toByteArray(Integer.reverseBytes(number)));
  }
}
