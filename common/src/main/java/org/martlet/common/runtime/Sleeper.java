package org.martlet.common.runtime;

import java.time.Duration;

/// Lets time pass: `Thread::sleep`, or a test's clock.
@FunctionalInterface
public interface Sleeper {
  void sleep(Duration time) throws InterruptedException;
}
