package org.martlet.control.recon;

import java.util.LinkedHashMap;
import java.util.Map;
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
  record Place(String directory, boolean isEmpty) {
    static final Place UNKNOWN = new Place("", false);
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

  /// The form in `/recon/unmounted`: `mounted` is false, or the fault as a text.
  Map<String, Object> unmounted() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("device", device);
    json.put("mounted", fault == null ? (Object) mounted : fault);
    return json;
  }

  /// The form in `/recon/diskusage`.
  Map<String, Object> usage() {
    Map<String, Object> json = unmounted();
    json.put("size", isWell() ? (Object) total : "");
    json.put("used", isWell() ? (Object) (total - usable) : "");
    json.put("avail", isWell() ? (Object) usable : "");
    return json;
  }

  /// The same with the file system, because two devices may share one, and with its place.
  Map<String, Object> described() {
    Map<String, Object> json = usage();
    json.put("file_system", fileSystem);
    json.put("directory", place.directory());
    json.put("empty", place.isEmpty());
    return json;
  }
}
