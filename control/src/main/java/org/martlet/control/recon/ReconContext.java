package org.martlet.control.recon;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.martlet.common.recon.SwiftRecon;
import org.martlet.common.ring.RingWatcher;

/// The facts that all services of one process report in the same way.
///
/// @param instance identifies the process
/// @param proc the directory of the kernel's files: `/proc`
/// @param rings by name
/// @param swiftConfs possible places of a `swift.conf`, the preferred one first
/// @param background the background work of the process
/// @param clock of the process
/// @param files reads small files; rejects work if there is too much
public record ReconContext(
    Instance instance,
    Path proc,
    Map<String, RingWatcher> rings,
    List<Path> swiftConfs,
    Background background,
    InstantSource clock,
    Executor files) {

  /// A process.
  ///
  /// @param id distinguishes it from all others, and from the same one before a restart
  public record Instance(String version, UUID id, Instant started) {}

  /// The state of background work, in the fields of Swift's recon middleware; null if there is none
  /// yet.
  public interface Background {
    /// @param service `object`, `container` or `account`
    Record replication(String service);

    SwiftRecon.Expirer expirer();
  }
}
