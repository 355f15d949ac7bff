package org.martlet.common.erasure;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The Reed-Solomon codes of a process. Thread-safe.
public final class Codecs {
  /// Bounded: there are fewer than 500 schemes.
  private final Map<Scheme, ReedSolomon> codes = new ConcurrentHashMap<>();

  private Codecs() {}

  /// Codes in plain Java, for tests and commands.
  public static Codecs scalar() {
    return new Codecs();
  }

  public ReedSolomon of(Scheme scheme) {
    return codes.computeIfAbsent(scheme, ReedSolomon::new);
  }
}
