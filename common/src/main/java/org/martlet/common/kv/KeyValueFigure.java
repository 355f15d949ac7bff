package org.martlet.common.kv;

/// Figures that a database reports about itself.
public enum KeyValueFigure {
  /// The approximate number of keys.
  KEYS,
  /// Bytes of table files that are in use.
  TABLE_BYTES,
  /// Bytes of writes that are not in tables yet.
  BUFFERED_BYTES,
  /// How many bytes compaction still has to process.
  COMPACTION_DEBT_BYTES,
  /// Grows with each write. After an opening, it is less only if writes were lost.
  SEQUENCE
}
