package org.martlet.common.recon;

import java.util.List;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// The findings of a device's audit.
///
/// @param progress the progress of the current pass
/// @param damagedSinceOpen damaged objects that went to quarantine since the device was opened
/// @param unreadable records and files that could not be read (EIO), since the device was opened
/// @param orphanBlobs files without an object that were removed since the device was opened
/// @param alarms how the index contradicted its own entries at the end of the last pass; empty if
///     it did not
@JsonNaming(LowerCamelCaseStrategy.class)
public record AuditReport(
    AuditNote progress,
    long damagedSinceOpen,
    long unreadable,
    long orphanBlobs,
    List<String> alarms) {

  public AuditReport at(AuditNote now) {
    return new AuditReport(now, damagedSinceOpen, unreadable, orphanBlobs, alarms);
  }

  public AuditReport withDamage(AuditNote now) {
    return new AuditReport(now, damagedSinceOpen + 1, unreadable, orphanBlobs, alarms);
  }

  public AuditReport withUnreadable() {
    return new AuditReport(progress, damagedSinceOpen, unreadable + 1, orphanBlobs, alarms);
  }

  public AuditReport withOrphans(int more) {
    return new AuditReport(progress, damagedSinceOpen, unreadable, orphanBlobs + more, alarms);
  }

  public AuditReport withAlarms(List<String> found) {
    return new AuditReport(progress, damagedSinceOpen, unreadable, orphanBlobs, found);
  }
}
