package org.martlet.background;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.peer.ReplicaFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the work of a service.
///
/// - Threads: any.
public final class ServiceProgress {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceProgress.class);

  private final String name;
  private final Gate gate = new Gate();
  private long done;
  private long left;
  private long errors;
  private boolean running;
  private volatile boolean isCutShort;
  private Instant began = Instant.EPOCH;
  private long doneBefore;
  private long lastDone;
  private @Nullable Instant lastPass;
  private @Nullable Duration lastTook;
  private @Nullable String lastError;

  ServiceProgress(String name) {
    this.name = name;
  }

  synchronized void begun(Instant now) {
    gate.mark();
    isCutShort = false;
    began = now;
    doneBefore = done;
    left = 0;
    errors = 0;
    running = true;
  }

  synchronized void ended(Instant now) {
    running = false;
    lastPass = now;
    Duration took = Duration.between(began, now);
    lastTook = took.isNegative() ? Duration.ZERO : took;
    lastDone = done - doneBefore;
  }

  public void done() {
    done(1);
  }

  /// Waits while the service is paused.
  public void done(long count) {
    synchronized (this) {
      done += count;
    }
    gate.pass();
  }

  /// Ends a pass that an operator has paused: its reasons to delete may be weeks old afterwards.
  ///
  /// @throws ReplicaFault of kind STOPPED
  public void endIfPaused() throws ReplicaFault {
    if (gate.wasClosed()) {
      isCutShort = true;
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "it was paused");
    }
  }

  /// Whether a pause has ended the last pass.
  boolean isCutShort() {
    return isCutShort;
  }

  Gate gate() {
    return gate;
  }

  public void left() {
    left(1);
  }

  public synchronized void left(long count) {
    left += count;
  }

  /// Notes a failure, after which some work is left. If this side is stopping, it does not count.
  public synchronized void failed(String what, Exception fault) {
    if (fault instanceof ReplicaFault e && e.kind() == ReplicaFault.Kind.STOPPED) {
      return;
    }
    errors++;
    lastError = what + ": " + fault.getMessage();
    LOG.debug("{}: {}", name, lastError, fault);
  }

  synchronized ServiceStatus status() {
    return new ServiceStatus(
        name,
        done,
        left,
        errors,
        running,
        Optional.ofNullable(lastPass),
        Optional.ofNullable(lastTook),
        lastDone,
        Optional.ofNullable(lastError));
  }
}
