package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.martlet.common.peer.LocalFault;

class PassWorkersTest {
  @Test
  void thePassOfADeviceThatClosesDoesNotWaitForTheStepsOfOthers() {
    PassWorkers allBusy = PassWorkers.of(new Semaphore(0));
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> allBusy.each(List.of(1), item -> {})).isInstanceOf(LocalFault.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
