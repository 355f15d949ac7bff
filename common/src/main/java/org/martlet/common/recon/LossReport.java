package org.martlet.common.recon;

import java.util.List;

/// The first loss records of a device. They have names of objects, so the request is signed.
///
/// @param fragments the names of the first fragments that it has found damaged, and still lacks
public record LossReport(List<Version> first, List<String> fragments) {
  /// After the device's name.
  public static final String PATH = "/replication/losses";

  public static final int MAX_VERSIONS = 100;

  /// @param path empty if the name is lost, too
  public record Version(int policy, String hash, String id, String path) {}
}
