package org.martlet.common.mirror;

import java.util.List;
import java.util.function.UnaryOperator;

/// The mirrors from and to a cluster that need the most attention.
///
/// @param more whether there are others
/// @param unknown why nothing is known about them; or empty
public record MirrorOverview(
    List<MirrorStatus> sending, List<InflowStatus> receiving, boolean more, String unknown) {
  public static final MirrorOverview NONE = unknown("");

  public static MirrorOverview unknown(String why) {
    return new MirrorOverview(List.of(), List.of(), false, why);
  }

  /// Reads it from the cluster.
  public interface Reader {
    /// @param accounts gives an account's name for people
    MirrorOverview overview(UnaryOperator<String> accounts) throws InterruptedException;
  }
}
