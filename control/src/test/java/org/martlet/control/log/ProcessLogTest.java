package org.martlet.control.log;

import static org.assertj.core.api.Assertions.assertThatCode;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.Appender;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Enumeration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;
import org.slf4j.LoggerFactory;

class ProcessLogTest {
  private final CountDownLatch starting = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  /// Has an SLF4J of its own, whose start halts while it looks for Logback.
  private final class SlowStart extends URLClassLoader {
    SlowStart() {
      super(
          Stream.of(ProcessLog.class, LoggerFactory.class, LoggerContext.class, Appender.class)
              .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
              .toArray(URL[]::new),
          getPlatformClassLoader());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      starting.countDown();
      Uninterruptibles.awaitUninterruptibly(released);
      return super.getResources(name);
    }

    FutureTask<Object> call(Class<?> type, String method) {
      return new FutureTask<>(() -> loadClass(type.getName()).getMethod(method).invoke(null));
    }
  }

  @Test
  void itWaitsWhileAnotherThreadStartsSlf4j() throws Exception {
    try (SlowStart loader = new SlowStart()) {
      FutureTask<Object> first = loader.call(LoggerFactory.class, "getILoggerFactory");
      Thread.ofPlatform().start(first);
      starting.await();

      FutureTask<Object> second = loader.call(ProcessLog.class, "stop");
      Thread thread = Thread.ofPlatform().start(second);
      Waiting.await(
          "it waits or ends", () -> second.isDone() || thread.getState() == Thread.State.BLOCKED);
      released.countDown();

      first.get();
      assertThatCode(second::get).doesNotThrowAnyException();
    }
  }
}
