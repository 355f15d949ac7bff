package org.martlet.proxyserver.s3.replication;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.proxyserver.s3.xml.XmlShape;

/// The elements of a rule that have a `Status`, and at most a period besides.
enum Switch {
  MARKERS("Rule", "DeleteMarkerReplication"),
  /// MinIO's extension.
  REMOVALS("Rule", "DeleteReplication"),
  EXISTING("Rule", "ExistingObjectReplication"),
  KMS_OBJECTS("SourceSelectionCriteria", "SseKmsEncryptedObjects"),
  REPLICA_CHANGES("SourceSelectionCriteria", "ReplicaModifications"),
  TIME("Destination", "ReplicationTime"),
  METRICS("Destination", "Metrics");

  final String parent;
  final String element;

  Switch(String parent, String element) {
    this.parent = parent;
    this.element = element;
  }

  static List<Switch> in(String parent) {
    return Stream.of(values()).filter(one -> one.parent.equals(parent)).toList();
  }

  XmlShape shape() {
    XmlShape status = XmlShape.leaf("Status");
    return period()
        .map(
            name ->
                XmlShape.parent(element, status, XmlShape.parent(name, XmlShape.leaf("Minutes"))))
        .orElseGet(() -> XmlShape.parent(element, status));
  }

  /// The name of its element with `Minutes`.
  Optional<String> period() {
    return switch (this) {
      case TIME -> Optional.of("Time");
      case METRICS -> Optional.of("EventThreshold");
      case MARKERS, REMOVALS, EXISTING, KMS_OBJECTS, REPLICA_CHANGES -> Optional.empty();
    };
  }

  /// Empty for what Martlet always does, or never.
  Optional<MirrorRule.Option> option() {
    return switch (this) {
      case MARKERS -> Optional.of(MirrorRule.Option.MARKERS);
      case REMOVALS -> Optional.of(MirrorRule.Option.REMOVALS);
      case EXISTING -> Optional.of(MirrorRule.Option.EXISTING);
      case REPLICA_CHANGES -> Optional.of(MirrorRule.Option.REPLICA_CHANGES);
      case KMS_OBJECTS, TIME, METRICS -> Optional.empty();
    };
  }
}
