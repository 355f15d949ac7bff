package org.martlet.common.recon;

import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// The work of compaction since the device was opened.
///
/// @param volume the volume that is being rewritten; 0 for none
/// @param volumeBytes the size of that volume
/// @param walkedBytes how much of that volume was rewritten
/// @param movedBytes bytes of bodies that were written again
/// @param freedBytes bytes of volumes that were removed, or cut off volumes
/// @param removedVolumes how many volumes were removed
/// @param failedVolumes volumes that cannot be read, and are left alone until the device is next
///     opened
@JsonNaming(LowerCamelCaseStrategy.class)
public record CompactionReport(
    int volume,
    long volumeBytes,
    long walkedBytes,
    long movedBytes,
    long freedBytes,
    long removedVolumes,
    int failedVolumes) {
  public static final CompactionReport NOTHING = new CompactionReport(0, 0, 0, 0, 0, 0, 0);

  public CompactionReport at(int nextVolume, long bytes) {
    return new CompactionReport(
        nextVolume, bytes, 0, movedBytes, freedBytes, removedVolumes, failedVolumes);
  }

  public CompactionReport walked(long bytes) {
    return new CompactionReport(
        volume, volumeBytes, bytes, movedBytes, freedBytes, removedVolumes, failedVolumes);
  }

  public CompactionReport moved(long bytes) {
    return new CompactionReport(
        volume,
        volumeBytes,
        walkedBytes,
        movedBytes + bytes,
        freedBytes,
        removedVolumes,
        failedVolumes);
  }

  /// Counts the bytes that were cut off a volume which stays.
  public CompactionReport freed(long bytes) {
    return freed(bytes, removedVolumes);
  }

  /// Counts a volume of this size that was removed.
  public CompactionReport removed(long bytes) {
    return freed(bytes, removedVolumes + 1);
  }

  private CompactionReport freed(long bytes, long removed) {
    return new CompactionReport(
        volume, volumeBytes, walkedBytes, movedBytes, freedBytes + bytes, removed, failedVolumes);
  }

  public CompactionReport failed(int volumes) {
    return new CompactionReport(
        volume, volumeBytes, walkedBytes, movedBytes, freedBytes, removedVolumes, volumes);
  }
}
