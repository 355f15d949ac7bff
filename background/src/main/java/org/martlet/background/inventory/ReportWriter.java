package org.martlet.background.inventory;

import java.util.function.LongConsumer;
import org.martlet.common.model.ObjectPath;

/// Writes the reports of inventories.
///
/// - Threads: one; blocks for a turn, which is about a minute.
@FunctionalInterface
public interface ReportWriter {
  /// Writes the report of an inventory if it is due, or continues one that was broken off.
  ///
  /// @param inventory as the container's attribute stores it
  /// @param today the present day
  /// @param listed hears how many more objects the report lists
  /// @return false if the report needs another turn
  /// @throws org.martlet.storageservice.container.Failure if it cannot be written now
  /// @throws IllegalArgumentException if this release does not understand it
  boolean write(ObjectPath container, String inventory, long today, LongConsumer listed)
      throws InterruptedException;
}
