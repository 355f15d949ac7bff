package org.martlet.common.recon;

/// The disk format of a device, and the newest one that its server knows.
public record DeviceFormat(int format, int known) {
  /// After the device's name.
  public static final String PATH = "/replication/format";
}
