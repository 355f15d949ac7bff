package org.martlet.storageservice.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.martlet.storageservice.scope.ScopeKey;

/// AES-256-GCM and HMAC-SHA256. Finding a cipher costs more than encrypting a small object, so they
/// are kept. The one that was used last is taken first: it probably has the key's schedule.
///
/// - Bounds: no call blocks, so there are only as many as threads run at once.
/// - Threads: any.
final class Ciphers {
  /// The first four bytes of a nonce, so that one key can seal different things.
  static final int FRAME = 0;

  static final int ATTRIBUTES = 1;

  /// After so many bytes, the process is taken to encrypt a lot.
  private static final long WARM_UP_AFTER = 8 << 20;

  private static final int WARM_UP_CALLS = 20_000;

  private record Engine(Cipher gcm, Mac hmac) {}

  private final Deque<Engine> idle = new ConcurrentLinkedDeque<>();
  private final AtomicLong untilWarmUp = new AtomicLong(WARM_UP_AFTER);

  /// No key may seal twice with the same arguments.
  static GCMParameterSpec nonce(int kind, long number) {
    return new GCMParameterSpec(
        8 * Frames.TAG, ByteBuffer.allocate(12).putInt(kind).putLong(number).array());
  }

  /// The key for one text.
  SecretKey derive(SecretKey parent, String text) {
    try {
      Engine engine = take();
      engine.hmac.init(parent);
      byte[] secret = engine.hmac.doFinal(text.getBytes(UTF_8));
      idle.push(engine);
      return new SecretKeySpec(secret, "AES");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA256 failed", e);
    }
  }

  /// Writes ciphertext and tag. Both arrays may be the same, with the same offset.
  void seal(
      SecretKey key,
      GCMParameterSpec nonce,
      byte[] plain,
      int from,
      int length,
      byte[] sealed,
      int to) {
    count(length);
    try {
      Engine engine = take();
      engine.gcm.init(Cipher.ENCRYPT_MODE, key, nonce);
      engine.gcm.doFinal(plain, from, length, sealed, to);
      idle.push(engine);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM failed", e);
    }
  }

  /// @param length with the tag
  /// @return false if the tag does not match
  boolean open(SecretKey key, GCMParameterSpec nonce, byte[] sealed, int length, byte[] plain) {
    count(length);
    try {
      Engine engine = take();
      engine.gcm.init(Cipher.DECRYPT_MODE, key, nonce);
      engine.gcm.doFinal(sealed, 0, length, plain, 0);
      idle.push(engine);
      return true;
    } catch (AEADBadTagException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM failed", e);
    }
  }

  private Engine take() throws GeneralSecurityException {
    Engine kept = idle.poll();
    return kept != null
        ? kept
        : new Engine(Cipher.getInstance("AES/GCM/NoPadding"), Mac.getInstance("HmacSHA256"));
  }

  private void count(int bytes) {
    if (untilWarmUp.get() > 0) {
      long before = untilWarmUp.getAndAdd(-bytes);
      if (before > 0 && before <= bytes) {
        Thread.ofPlatform().daemon().name("gcm-warm-up").start(this::warmUp);
      }
    }
  }

  /// The JVM uses the processor's instructions for GCM only after thousands of calls. Full frames
  /// would take a gigabyte to get there; short ones do it at once.
  private void warmUp() {
    SecretKey key = new SecretKeySpec(new byte[ScopeKey.BYTES], "AES");
    byte[] plain = new byte[1024];
    byte[] sealed = new byte[1024];
    for (int call = 0; call < WARM_UP_CALLS; call++) {
      int length = 500 + call % 128;
      seal(key, nonce(FRAME, call), plain, 0, length, sealed, 0);
      open(key, nonce(FRAME, call), sealed, length + Frames.TAG, plain);
    }
  }
}
