package org.martlet.launcher.up;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;

/// The user's options for an embedded cluster.
///
/// @param data the directory for everything
/// @param address the proxy's address
/// @param port the proxy's port; 0 for any free one
/// @param devices the number of storage devices in a new cluster
/// @param replicas the number of copies in a new cluster
/// @param erasure the scheme of the default policy in a new cluster
/// @param tls whether clients connect over TLS
/// @param chosen those of the two options `devices` and `replicas` that the user gave
/// @param stopWhenReady whether to stop as soon as it serves
/// @param train whether to serve a load of its own, then stop
public record UpOptions(
    Path data,
    String address,
    int port,
    int devices,
    int replicas,
    Optional<Scheme> erasure,
    boolean tls,
    List<String> chosen,
    boolean stopWhenReady,
    boolean train) {
  /// The ring's size: enough for a few dozen devices, and quick to load.
  static final int PART_POWER = 10;

  /// The options that have no effect, because an existing cluster does not change.
  ///
  /// @return a line, or an empty text
  String ignoredBy(DataDirectory.Identity identity) {
    boolean same =
        (!chosen.contains("--devices") || devices == identity.devices())
            && (!chosen.contains("--replicas") || replicas == identity.replicas());
    return same
        ? ""
        : "%s only applies to a new cluster: the one in %s has %d devices and %d replicas. For a new one use another --data directory.\n\n"
            .formatted(String.join(" and ", chosen), data, identity.devices(), identity.replicas());
  }
}
