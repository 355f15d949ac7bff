package org.martlet.control.change;

import java.nio.file.Path;
import java.util.Optional;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.machine.Home;

/// How this machine was set up, which decides the commands that add machines and disks.
///
/// @param builders the directory of the builder files, if this machine has them
public record Installation(Kind kind, Optional<Path> builders) {
  /// The ways to set a machine up.
  public enum Kind {
    /// `martlet up`, whose disks are fixed.
    TRIAL,
    /// Servers with files that an operator has written, with or without a record.
    BY_HAND,
    /// `martlet serve`, before `martlet cluster init`.
    ALONE,
    /// It has the cluster's authority, and admits others.
    MEMBER
  }

  /// Reads files.
  public static Installation of(Cluster cluster, boolean isTrial, Optional<Path> builders) {
    Home home = new Home(cluster.file().resolveSibling(".."));
    Kind served = home.hasAuthority() ? Kind.MEMBER : Kind.ALONE;
    return new Installation(
        isTrial ? Kind.TRIAL : home.exists() ? served : Kind.BY_HAND,
        builders.map(path -> path.toAbsolutePath().normalize()));
  }
}
