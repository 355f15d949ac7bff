package org.martlet.common.kv;

/// Walks a range of one family in either direction, in one consistent state.
///
/// Every move returns whether the cursor then is on an entry. If it is not, only `first`, `last`
/// and the seeks bring it back.
///
/// - Errors: `key` and `value` without an entry throw an [IllegalStateException], and so does any
///   use after close.
/// - Threads: one at a time.
public interface KeyValueCursor extends AutoCloseable {
  /// Moves to the first entry of the range.
  boolean first() throws KeyValueFault;

  /// Moves to the last entry of the range.
  boolean last() throws KeyValueFault;

  /// Moves to the first entry at or after the key.
  boolean seek(byte[] key) throws KeyValueFault;

  /// Moves to the last entry at or before the key.
  boolean seekBack(byte[] key) throws KeyValueFault;

  /// Moves to the next entry; must be on one.
  boolean next() throws KeyValueFault;

  /// Moves to the previous entry; must be on one.
  boolean previous() throws KeyValueFault;

  /// Whether it is on an entry.
  boolean isValid();

  /// A copy of the key.
  byte[] key();

  /// A copy of the value.
  byte[] value();

  @Override
  void close();
}
