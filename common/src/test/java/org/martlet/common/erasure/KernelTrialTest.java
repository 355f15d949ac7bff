package org.martlet.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class KernelTrialTest {
  private Duration slept = Duration.ZERO;
  private long nanos;

  @Test
  void waitsUntilBothLoopsAreCompiledEvenIfThatTakesSeveralRounds() throws Exception {
    assertThat(passes(Duration.ofSeconds(7), -1)).isTrue();
    assertThat(slept).isBetween(Duration.ofSeconds(7), Duration.ofSeconds(8));
  }

  @Test
  void refusesCompiledCodeThatIsWrongForOneFactor() throws Exception {
    assertThat(passes(Duration.ofMillis(20), 3)).isFalse();
  }

  /// Every loop takes 100 ns, and a compiled one 10.
  private boolean passes(Duration compiledAfter, int wrongFactor) throws InterruptedException {
    Kernel right = new ScalarKernel();
    Kernel kernel =
        new Kernel() {
          @Override
          public void addToOne(byte[] s, byte[] t, int a, int b, byte[] x) {
            right.addToOne(s, t, a, b, x);
            nanos -= 90;
          }

          @Override
          public void addToTwo(byte[] s, byte[] t, int a, int b, byte[] x, int c, int d, byte[] y) {
            boolean isCompiled = slept.compareTo(compiledAfter) >= 0;
            right.addToTwo(s, t, isCompiled && a == wrongFactor ? 0 : a, b, x, c, d, y);
            nanos -= isCompiled ? 90 : 0;
          }
        };
    return new KernelTrial(kernel, () -> nanos += 100, pause -> slept = slept.plus(pause)).passes();
  }
}
