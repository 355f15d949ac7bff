package org.martlet.common.recon;

/// The disk format of a device.
public record DeviceFormat(int format) {
  /// After the device's name.
  public static final String PATH = "/replication/format";
}
