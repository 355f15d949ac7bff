package org.martlet.common.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a database, or a snapshot of one.
///
/// Threads: any platform thread, several at once; blocks on the device.
public interface KeyValueReader {

  /// The value of a key, or null.
  byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault;

  /// The values of many keys, null where there is none, in the order of the keys.
  List<byte @Nullable []> multiGet(KeyValueFamily family, List<byte[]> keys) throws KeyValueFault;

  /// A cursor over a range in its present state (or that of the snapshot). Move it to an entry
  /// before you use it, and close it.
  KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault;
}
