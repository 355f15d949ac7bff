package org.martlet.common.recon;

/// The content of a device's volumes; the rest of their bytes is garbage.
///
/// @param count how many volumes there are
/// @param bytes of all of them
/// @param liveBytes of records that can be read
/// @param goneBytes of records that only prevent older ones from coming back
public record VolumesReport(int count, long bytes, long liveBytes, long goneBytes) {}
