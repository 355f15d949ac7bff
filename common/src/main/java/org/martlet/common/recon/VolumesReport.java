package org.martlet.common.recon;

import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// The content of a device's volumes; the rest of their bytes is garbage.
///
/// @param count how many volumes there are
/// @param bytes of all of them
/// @param liveBytes of records that can be read
/// @param goneBytes of records that only prevent older ones from coming back
@JsonNaming(LowerCamelCaseStrategy.class)
public record VolumesReport(int count, long bytes, long liveBytes, long goneBytes) {}
