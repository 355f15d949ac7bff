package org.martlet.common.kv;

/// An open database.
///
/// - Errors: [KeyValueFault]; after close, [IllegalStateException] from every call.
/// - Threads: any platform thread, several at once; blocks on the device.
public interface KeyValueStore extends KeyValueReader, AutoCloseable {

  /// An empty batch for this database.
  KeyValueBatch newBatch();

  /// Applies a batch completely or not at all, for readers and after a crash. Does not change the
  /// batch.
  ///
  /// Durability: depends on the mode.
  void write(KeyValueBatch batch, WriteMode mode) throws KeyValueFault;

  /// Returns when all logged writes so far are on stable storage.
  void sync() throws KeyValueFault;

  /// Returns when all writes so far, of all families and modes, are on stable storage.
  ///
  /// Durability: all families move to the new state at once. After a crash in the middle, the
  /// database has an earlier state between two writes: all writes up to some point, in their order.
  void flush() throws KeyValueFault;

  /// The present state of all families. Must be closed.
  KeyValueSnapshot snapshot() throws KeyValueFault;

  /// About how many bytes a range uses on disk and in memory.
  long approximateBytes(KeyValueFamily family, KeyRange range) throws KeyValueFault;

  /// Grows whenever the calling thread reads a block that the cache lacks, of any database. Never
  /// blocks.
  long missesOfThread();

  /// A figure for metrics; an estimate for the whole database.
  long figure(KeyValueFigure figure) throws KeyValueFault;

  /// Rewrites a range, so that the space of deleted entries becomes free. Takes long.
  void compact(KeyValueFamily family, KeyRange range) throws KeyValueFault;

  /// Rewrites all files, so that none has a value that was replaced or deleted before, unless an
  /// open snapshot or cursor still shows it. Takes long; [#close] ends it with a fault.
  void compactFully() throws KeyValueFault;

  /// Closes the database, and every open cursor and snapshot, when all running calls have returned.
  /// This does not flush: writes with [WriteMode#NO_LOG] since the last [#flush] are lost. A second
  /// close does nothing.
  @Override
  void close();
}
