package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class FailuresTest {
  private final IOException inner = new IOException("disk", new RuntimeException("deeper"));

  @Test
  void causesFollowOnOneLineAndOnlyOnce() {
    Throwable root = new IllegalStateException("UNAVAILABLE:\nno majority");
    Throwable wrapped = new IllegalStateException("segment 2 cannot be read", root);
    assertThat(Failures.withCauses(new IllegalStateException("segment 2 cannot be read", wrapped)))
        .isEqualTo("segment 2 cannot be read: UNAVAILABLE: no majority");
  }

  @Test
  void whatFuturesWrapIsTakenOutHoweverOftenTheyDo() {
    assertThat(Failures.cause(new ExecutionException(new CompletionException(inner))))
        .isSameAs(inner);
  }

  @Test
  void whatIsNotWrappedStaysAsItIs() {
    assertThat(Failures.cause(inner)).isSameAs(inner);
    CompletionException empty = new CompletionException("nothing inside", null);
    assertThat(Failures.cause(empty)).isSameAs(empty);
  }

  @Test
  void everyFailureHasWords() {
    assertThat(Failures.inWords(new IOException("full"))).isEqualTo("full");
    assertThat(Failures.inWords(new EOFException())).isEqualTo("the data ends too early");
    assertThat(Failures.inWords(new ClosedChannelException())).isEqualTo("ClosedChannelException");
    assertThat(Failures.inWords(new AccessDeniedException("/a")))
        .isEqualTo("/a: permission denied");
    assertThat(Failures.inWords(new FileSystemException("/a", null, "No space left on device")))
        .isEqualTo("/a: No space left on device");
    assertThat(Failures.reason(new NoSuchFileException("/a")))
        .isEqualTo("there is no such file or directory");
  }
}
