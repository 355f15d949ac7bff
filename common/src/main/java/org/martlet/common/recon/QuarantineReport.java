package org.martlet.common.recon;

/// The content of a device's `quarantine/`, as of the last look.
///
/// @param files damaged files, and whole directories that were moved there
/// @param bytes of all of them
public record QuarantineReport(int files, long bytes) {
  public static final QuarantineReport NOTHING = new QuarantineReport(0, 0);
}
