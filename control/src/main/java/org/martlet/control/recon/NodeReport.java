package org.martlet.control.recon;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a storage service tells of its process and its disks.
///
/// @param instance identifies the process
/// @param reckoned the time that it has expected, while its clock is in doubt
/// @param knownFormat the newest disk format that it knows
public record NodeReport(
    String service,
    String version,
    String instance,
    @Nullable Instant started,
    @Nullable Instant time,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant reckoned,
    int knownFormat,
    List<Disk> disks) {
  public static final String PATH = "/recon/martlet/node";

  /// @param fileSystem identifies it on its machine, because two devices may share one
  /// @param directory where the device is; empty if unknown
  /// @param empty whether it is certain that no device is there
  /// @param fast the worse one of the drives with its index and its listings, if it uses any
  @JsonPropertyOrder("usage")
  public record Disk(
      @JsonUnwrapped Usage usage,
      String fileSystem,
      String directory,
      boolean empty,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FastDrive fast) {}

  /// @param fill from 0 to 1; 1 if it is missing
  public record FastDrive(boolean missing, double fill) {}

  /// An entry of Swift's `/recon/diskusage`. The sizes are empty texts unless it is mounted.
  ///
  /// @param mounted true, false, or as a text why that is unknown
  public record Usage(String device, Object mounted, Object size, Object used, Object avail) {
    /// -1 if unknown.
    public long sizeBytes() {
      return size instanceof Number bytes ? bytes.longValue() : -1;
    }

    /// -1 if unknown.
    public long freeBytes() {
      return avail instanceof Number bytes ? bytes.longValue() : -1;
    }
  }
}
