package org.martlet.control.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.martlet.common.protocol.Refused;
import org.martlet.common.ring.AtomicFile;

/// The pauses of a machine's services, which a server must know before it can reach the cluster.
///
/// - Shape: `docs/internals/disk-format.md`, "Paused services".
/// - Threads: one at a time; blocks.
public record StoredPauses(Path directory) {
  private Path file(String name) {
    return directory.resolve("paused-" + name.replace(' ', '-'));
  }

  boolean has(String name) {
    return Files.isRegularFile(file(name));
  }

  /// A pause is durable on return. The caller may be a virtual thread.
  ///
  /// @throws Refused 507 with a text for the operator
  void set(String name, boolean isPaused) throws InterruptedException {
    FutureTask<?> change =
        new FutureTask<>(() -> isPaused ? create(name) : Files.deleteIfExists(file(name)));
    Thread.ofPlatform().daemon().name("pauses").start(change);
    try {
      change.get();
    } catch (ExecutionException e) {
      throw new Refused(
          507,
          "the service %s, but only until the server restarts, because %s cannot be changed: %s"
              .formatted(isPaused ? "is paused" : "goes on", file(name), e.getCause()));
    }
  }

  private boolean create(String name) throws IOException {
    AtomicFile.write(file(name), empty -> {});
    return true;
  }
}
