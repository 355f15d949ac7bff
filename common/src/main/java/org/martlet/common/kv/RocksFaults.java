package org.martlet.common.kv;

import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Translates RocksDB's status codes into our faults.
final class RocksFaults {
  private RocksFaults() {}

  static KeyValueFault of(String what, RocksDBException e) {
    return new KeyValueFault(kindOf(e.getStatus()), what + ": " + e.getMessage(), e);
  }

  /// RocksDB has no code for EDQUOT, and ends its text with that of the system.
  private static boolean isQuota(Status status) {
    String text = String.valueOf(status.getState());
    return status.getCode() == Status.Code.IOError
        && DiskFault.saysFull(text.substring(text.lastIndexOf(':') + 1));
  }

  private static KeyValueFault.Kind kindOf(@Nullable Status status) {
    if (status == null) {
      return KeyValueFault.Kind.IO;
    }
    if (status.getSubCode() == Status.SubCode.NoSpace || isQuota(status)) {
      return KeyValueFault.Kind.NO_SPACE;
    }
    return status.getCode() == Status.Code.Corruption
        ? KeyValueFault.Kind.CORRUPT
        : KeyValueFault.Kind.IO;
  }
}
