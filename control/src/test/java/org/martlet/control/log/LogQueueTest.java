package org.martlet.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  private final LoggerContext context = new LoggerContext();
  private final CountDownLatch sound = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  /// A log's disk that hangs until it is sound.
  private final OutputStream disk =
      new OutputStream() {
        @Override
        public void write(int b) {
          write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
          try {
            sound.await();
          } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts it", e);
          }
          written.write(bytes, from, length);
        }

        @Override
        public void close() {
          ended.countDown();
        }
      };

  private LogQueue queue() {
    OutputStreamAppender<byte[]> to = new OutputStreamAppender<>();
    to.setContext(context);
    to.setEncoder(new LogQueue.Lines());
    to.setOutputStream(disk);
    to.start();
    LogQueue queue = new LogQueue(new JsonLines(), to);
    queue.setContext(context);
    queue.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(queue);
    return queue;
  }

  @Test
  void aDiskThatHangsCostsABoundedAmountOfMemoryAndNobodyWaitsForIt() throws Exception {
    LogQueue queue = queue();
    Logger logger = context.getLogger("x");
    String large = "x".repeat(50_000);
    for (int n = 0; n < 1000; n++) {
      logger.info("line {} {}", n, large);
    }
    assertThat(queue.waitingBytes()).isBetween(LogQueue.MAX_BYTES / 2L, (long) LogQueue.MAX_BYTES);

    sound.countDown();
    queue.stop();
    assertThat(ended.await(20, TimeUnit.SECONDS)).as("the writer has ended").isTrue();

    String text = written.toString(StandardCharsets.UTF_8);
    long whole = text.lines().filter(line -> line.contains("line ")).count();
    assertThat(whole).isBetween(100L, 200L);
    assertThat(text.lines().toList().getLast())
        .contains("lost " + (1000 - whole) + " lines", "\"level\":\"warn\"");
  }

  @Test
  void aFlushWaitsForTheLinesButNotForADiskThatHangs() {
    LogQueue queue = queue();
    context.getLogger("x").info("first");
    queue.flush();
    assertThat(written.size()).isZero();

    sound.countDown();
    context.getLogger("x").info("second");
    queue.flush();

    assertThat(written.toString(StandardCharsets.UTF_8)).contains("first", "second");
    queue.stop();
  }
}
