package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.martlet.common.model.Md5;
import software.amazon.awssdk.core.sync.RequestBody;

/// The body of an object. It repeats after a prime number of bytes, so that golden files compress.
record Content(int seed, int length) {
  /// Long enough for erasure coding.
  static final int CODED = 270_001;

  private static final int PERIOD = 1021;

  byte[] bytes() {
    byte[] period = new byte[PERIOD];
    new Random(seed).nextBytes(period);
    byte[] bytes = new byte[length];
    for (int at = 0; at < length; at += PERIOD) {
      System.arraycopy(period, 0, bytes, at, Math.min(PERIOD, length - at));
    }
    return bytes;
  }

  RequestBody body() {
    return RequestBody.fromBytes(bytes());
  }

  String etag() {
    return '"' + Md5.hex(bytes()) + '"';
  }

  void mustBe(String what, byte[] read) {
    assertThat(Arrays.mismatch(read, bytes())).as("the first wrong byte of %s", what).isEqualTo(-1);
  }
}
