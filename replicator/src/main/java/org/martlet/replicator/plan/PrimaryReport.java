package org.martlet.replicator.plan;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.RecordClocks;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;

/// What a primary reports about one record. All reports except [NotPrimary] come from a device that
/// is a primary of the record's partition by its own ring, and describe data on stable storage.
///
/// Equal digests are no report: a record may have changed between the digest and the listing.
public sealed interface PrimaryReport {

  /// By its own ring, it is not a primary of the partition: its ring or ours is old.
  record NotPrimary() implements PrimaryReport {}

  /// It does not have the record.
  record Lacks() implements PrimaryReport {}

  /// It has refused our record, whose coded body does not exist.
  record BodyMissing() implements PrimaryReport {}

  /// It has the record with these clocks.
  record Holds(RecordClocks clocks) implements PrimaryReport {}

  /// It has merged our record, or had it already.
  ///
  /// @param sequence of our record on our device when it was sent
  /// @param now the clocks that it has since
  record Merged(long sequence, RecordClocks now) implements PrimaryReport {}

  /// The reports about our copies that follow from a primary's listing, as far as both pages reach.
  ///
  /// @throws IllegalArgumentException if the pages begin at different names
  static Map<RecordName, PrimaryReport> ofListing(RecordPage copies, RecordPage primarys) {
    RecordRange common = copies.common(primarys);
    Map<RecordName, RecordClocks> held = new HashMap<>();
    primarys.entries().forEach(entry -> held.put(entry.name(), entry.clocks()));
    Map<RecordName, PrimaryReport> reports = new HashMap<>();
    for (RecordEntry copy : copies.entries()) {
      if (common.contains(copy.name())) {
        @Nullable RecordClocks clocks = held.get(copy.name());
        reports.put(copy.name(), clocks == null ? new Lacks() : new Holds(clocks));
      }
    }
    return reports;
  }
}
