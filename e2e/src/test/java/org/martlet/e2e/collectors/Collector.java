package org.martlet.e2e.collectors;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;

/// Every way in which a cluster deletes by itself, and how to plant garbage for it.
enum Collector {
  PARTS_BY_LEDGER("part-remover", Decoys::partsOfDeletedObject),
  PARTS_BY_SCAN("segment-remover", Decoys::partsWithoutLedger),
  SEGMENTS("segment-remover", Decoys::unreferencedSegments),
  FRAGMENTS_BY_NOTE("sweeper", Decoys::fragmentsOfDeletedObject),
  FRAGMENTS_BY_SCAN("sweeper", Decoys::fragmentsWithoutRecord),
  EXPIRED_OBJECTS("expirer", Decoys::expiringObject),
  CURRENT_VERSIONS("lifecycle", Decoys::objectUnderRule),
  NONCURRENT_VERSIONS("lifecycle", Decoys::noncurrentVersionUnderRule),
  INCOMPLETE_UPLOADS("lifecycle", Decoys::incompleteUploads),
  DELETED_ACCOUNTS("account-reaper", Decoys::objectOfDeletedAccount),
  MISPLACED_OBJECTS("reconciler", Decoys::objectInWrongPolicy),
  HANDOFF_COPIES("replication", Decoys::handoffCopy),
  HANDOFF_FRAGMENTS("reconstruction", Decoys::fragmentOnWrongDevice),
  DAMAGED_REPLICAS("scrubbing", Decoys::damagedBlob),
  RELEASED_BLOBS("start", Decoys::blobLeftByCrash),
  ORPHANED_BLOBS("scrubbing", Decoys::blobWithoutRecord),
  VOLUMES("compaction", Decoys::volumesWithGarbage),
  TOMBSTONES("replication", Decoys::tombstones),
  DELETED_LISTINGS("replication", Decoys::deletedContainer);

  /// The other services of `martlet jobs`, which delete no object's bytes. The old body of a
  /// transition is left to the sweeper, or goes in the commit of [Writer#TRANSITION].
  static final Set<String> HARMLESS =
      Set.of("transitions", "inventory", "unclaimed events", "mirror queues", "mirror gaps");

  /// Garbage that shows whether its collector has run.
  interface Decoy {
    boolean isThere(Backend backend) throws IOException;
  }

  private interface Planter {
    Decoy plant(Decoys decoys) throws IOException;
  }

  /// Its name in `martlet jobs`, which lists all but compaction and a device's start.
  final String service;

  private final Planter planter;

  Collector(String service, Planter planter) {
    this.service = service;
    this.planter = planter;
  }

  static boolean isService(String name) {
    return Stream.of(values()).anyMatch(collector -> collector.service.equals(name));
  }

  Decoy plant(Decoys decoys) throws IOException {
    return planter.plant(decoys);
  }

  /// Whether it waits for the holds of imports and mirrors to expire.
  boolean awaitsHorizon() {
    return this == TOMBSTONES || this == DELETED_LISTINGS;
  }

  /// Whether absence is its only evidence, so that it keeps what it finds for a week.
  boolean keepsForAWeek() {
    return this == PARTS_BY_SCAN || this == SEGMENTS || this == FRAGMENTS_BY_SCAN;
  }
}
