package org.martlet.common.recon;

import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// The bytes that were written to a device since it was opened, without its index.
///
/// The sum of both, divided by the first, is the write amplification.
///
/// @param userBytes of records and blob files, for changes that somebody requested
/// @param compactionBytes of records that compaction has written again
@JsonNaming(LowerCamelCaseStrategy.class)
public record WrittenReport(long userBytes, long compactionBytes) {
  public static final WrittenReport NOTHING = new WrittenReport(0, 0);

  public WrittenReport plus(WrittenReport more) {
    return new WrittenReport(userBytes + more.userBytes, compactionBytes + more.compactionBytes);
  }
}
