package org.martlet.launcher.role;

import java.nio.file.Path;
import java.util.Optional;
import org.martlet.background.AccountReaperConfig;
import org.martlet.background.ExpirerConfig;
import org.martlet.background.ReconcilerConfig;
import org.martlet.background.inventory.InventoryConfig;
import org.martlet.background.lifecycle.LifecycleConfig;
import org.martlet.background.segments.SegmentRemoverConfig;
import org.martlet.common.config.ConfigTable;
import org.martlet.replicator.run.ReplicatorConfig;

/// The file `replicator.toml`: the background work of a storage process.
///
/// @param replication how to compare and repair replicas
/// @param expirer how to delete expired objects
/// @param reaper how to empty deleted accounts
/// @param reconciler how to move objects out of wrong storage policies
/// @param segments how to remove unreferenced segments
/// @param lifecycle how to remove objects by the rules of their containers
/// @param inventory when to write lists of what containers hold
/// @param encryptionFrom a proxy's file, whose key managers serve events and inventories
public record BackgroundConfig(
    ReplicatorConfig replication,
    ExpirerConfig expirer,
    AccountReaperConfig reaper,
    ReconcilerConfig reconciler,
    SegmentRemoverConfig segments,
    LifecycleConfig lifecycle,
    InventoryConfig inventory,
    Optional<Path> encryptionFrom) {
  public static final BackgroundConfig DEFAULT =
      new BackgroundConfig(
          ReplicatorConfig.DEFAULT,
          ExpirerConfig.DEFAULT,
          AccountReaperConfig.DEFAULT,
          ReconcilerConfig.DEFAULT,
          SegmentRemoverConfig.DEFAULT,
          LifecycleConfig.DEFAULT,
          InventoryConfig.DEFAULT,
          Optional.empty());

  /// Reads the whole file.
  public static BackgroundConfig read(ConfigTable root) {
    return new BackgroundConfig(
        root.table("replication", ReplicatorConfig::read),
        root.table("expirer", ExpirerConfig::read),
        root.table("account_reaper", AccountReaperConfig::read),
        root.table("reconciler", ReconcilerConfig::read),
        root.table("segment_remover", SegmentRemoverConfig::read),
        root.table("lifecycle", LifecycleConfig::read),
        root.table("inventory", InventoryConfig::read),
        root.table(
            "encryption",
            table -> table.optionalPath("from").map(given -> table.requiredPathFromFile("from"))));
  }
}
