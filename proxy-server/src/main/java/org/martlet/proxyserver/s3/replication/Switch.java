package org.martlet.proxyserver.s3.replication;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.proxyserver.s3.xml.XmlShape;

/// The elements of a rule that have only a `Status`.
enum Switch {
  MARKERS("Rule", "DeleteMarkerReplication"),
  /// MinIO's extension.
  REMOVALS("Rule", "DeleteReplication"),
  EXISTING("Rule", "ExistingObjectReplication"),
  KMS_OBJECTS("SourceSelectionCriteria", "SseKmsEncryptedObjects"),
  REPLICA_CHANGES("SourceSelectionCriteria", "ReplicaModifications"),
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
    return XmlShape.parent(element, XmlShape.leaf("Status"));
  }

  /// Empty for what Martlet always does.
  Optional<MirrorRule.Option> option() {
    return switch (this) {
      case MARKERS -> Optional.of(MirrorRule.Option.MARKERS);
      case REMOVALS -> Optional.of(MirrorRule.Option.REMOVALS);
      case EXISTING -> Optional.of(MirrorRule.Option.EXISTING);
      case REPLICA_CHANGES -> Optional.of(MirrorRule.Option.REPLICA_CHANGES);
      case KMS_OBJECTS, METRICS -> Optional.empty();
    };
  }
}
