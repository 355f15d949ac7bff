package org.martlet.proxyserver.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.storageservice.container.MemoryFailure;

class ErrorAnswersTest {
  @Test
  void aRequestBeyondItsShareOfMemoryIsToldToSlowDown() {
    var problem = ErrorAnswers.of(new MemoryFailure("Send fewer."), Optional.empty(), true);
    assertThat(problem.code()).isEqualTo(ErrorCode.SLOW_DOWN);
    assertThat(problem.text()).isEqualTo("Send fewer.");
  }
}
