package org.martlet.control.recon;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The file system of one device.
///
/// @param mounted whether a disk is mounted
/// @param fault why this is unknown, as a text; null if it is known
/// @param total bytes; 0 if no disk is mounted
/// @param usable bytes that may still be written
/// @param fileSystem identifies the file system on this machine; empty if no disk is mounted
record DiskUse(
    String device,
    boolean mounted,
    @Nullable String fault,
    long total,
    long usable,
    String fileSystem,
    Place place) {

  /// @param directory where the device is, behind a link to it; empty if unknown
  /// @param isEmpty whether it is certain that no device is there
  record Place(String directory, boolean isEmpty, Optional<NodeReport.FastDrive> fast) {
    static final Place UNKNOWN = new Place("", false, Optional.empty());
  }

  static DiskUse failed(String device, String fault, Place place) {
    return new DiskUse(device, false, fault, 0, 0, "", place);
  }

  static DiskUse notMounted(String device, Place place) {
    return new DiskUse(device, false, null, 0, 0, "", place);
  }

  boolean isWell() {
    return mounted && fault == null;
  }

  /// An entry of `/recon/unmounted`.
  record Unmounted(String device, Object mounted) {}

  Unmounted unmounted() {
    return new Unmounted(device, usage().mounted());
  }

  NodeReport.Usage usage() {
    return isWell()
        ? new NodeReport.Usage(device, true, total, total - usable, usable)
        : new NodeReport.Usage(device, fault == null ? (Object) false : fault, "", "", "");
  }

  NodeReport.Disk described() {
    return new NodeReport.Disk(
        usage(), fileSystem, place.directory(), place.isEmpty(), place.fast().orElse(null));
  }
}
