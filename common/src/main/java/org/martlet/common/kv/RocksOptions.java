package org.martlet.common.kv;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.SstFileManager;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBufferManager;

/// The tuning of a database, with the reasons.
final class RocksOptions {
  static final int RECYCLED_LOGS = 2;
  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;
  private static final double BLOOM_BITS_PER_KEY = 10; // 1 % of absent keys cost a read
  private static final double PROBE_FILTER_SHARE = 0.02; // of a write buffer

  private RocksOptions() {}

  /// The caller must close it after the database.
  static DBOptions database(
      KeyValueConfig config, LogUse log, WriteBufferManager writeBuffers, SstFileManager files) {
    return new DBOptions()
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        // A flush moves all families together, so that writes without a log stay consistent.
        .setAtomicFlush(true)
        // Close must not block on a failed device. It promises nothing: see KeyValueStore.close.
        .setAvoidFlushDuringShutdown(true)
        .setWriteBufferManager(writeBuffers)
        // Without it, a database that ran out of space stays read-only until it is opened again.
        .setSstFileManager(files)
        .setMaxBackgroundJobs(config.jobsPerDatabase())
        .setMaxOpenFiles(config.maxOpenFiles())
        // Each shard gets an equal part of that limit. The default of 64 shards closes tables long
        // before it is reached, and to open one again takes several reads.
        .setTableCacheNumshardbits(config.maxOpenFiles() < 1024 ? 0 : 2)
        // Cuts the log off at the first incomplete record: the only mode that works with recycled
        // logs.
        .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
        // RocksDB refuses writes without a log if the log is recycled.
        .setRecycleLogFileNum(log == LogUse.ALWAYS ? RECYCLED_LOGS : 0)
        // To allocate for a new file in advance would take a full device's whole reserve.
        .setAllowFAllocate(false)
        .setMaxTotalWalSize(64 * MIB)
        .setBytesPerSync(MIB)
        .setMaxManifestFileSize(16 * MIB)
        .setSkipStatsUpdateOnDbOpen(true)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(MIB)
        .setKeepLogFileNum(2);
  }

  /// The caller must close it after the database.
  static ColumnFamilyOptions family(
      KeyValueFamily.Access access, KeyValueConfig config, Cache cache) {
    // Larger buffers need fewer compactions: databases share the budget, and busy ones flush early.
    // With an eighth instead of a third, the first of ten million puts were faster (84,100 a
    // second, not 72,100), and the last ones slower (60,400, not 63,300).
    long buffer = Math.clamp(config.writeBuffers().bytes() / 3, MIB, 32 * MIB);
    ColumnFamilyOptions options =
        new ColumnFamilyOptions()
            .setWriteBufferSize(buffer)
            // The default is 1 MiB. Every family uses that much with its first write. With many
            // databases, this alone would use up the budget, and each write would begin a flush.
            .setArenaBlockSize(64 * KIB)
            .setMaxWriteBufferNumber(3)
            .setLevelCompactionDynamicLevelBytes(true)
            .setTargetFileSizeBase(64 * MIB);
    return switch (access) {
      case POINT -> forPoints(options, cache);
      case PROBE -> withFilter(forPoints(options, cache));
      case SCAN -> forScans(options, cache);
      case SCAN_AND_PROBE -> withFilter(forScans(options, cache));
    };
  }

  private static ColumnFamilyOptions withFilter(ColumnFamilyOptions options) {
    return options
        .setMemtablePrefixBloomSizeRatio(PROBE_FILTER_SHARE)
        .setMemtableWholeKeyFiltering(true);
  }

  private static ColumnFamilyOptions forScans(ColumnFamilyOptions options, Cache cache) {
    return options
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setTableFormatConfig(table(cache).setBlockSize(16 * KIB));
  }

  private static ColumnFamilyOptions forPoints(ColumnFamilyOptions options, Cache cache) {
    return options
        // The data is hashes and numbers, which cannot be compressed.
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setTableFormatConfig(
            table(cache)
                .setBlockSize(4 * KIB)
                .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                .setDataBlockHashTableUtilRatio(0.75));
  }

  /// Indexes and filters are in the shared cache, in pieces, so that memory does not grow with the
  /// number of keys. They have about 2 % of the bytes of the tables. While the cache holds them, a
  /// lookup takes one read, and none for most absent keys.
  private static BlockBasedTableConfig table(Cache cache) {
    return new BlockBasedTableConfig()
        // The format of tables must not change with RocksDB's default, but only with a disk format.
        .setFormatVersion(7)
        .setBlockCache(cache)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        .setPinTopLevelIndexAndFilter(true)
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setMetadataBlockSize(4 * KIB)
        // Entries of the index store only how they differ from the one before: half the memory.
        .setIndexBlockRestartInterval(8)
        .setFilterPolicy(new BloomFilter(BLOOM_BITS_PER_KEY))
        .setOptimizeFiltersForMemory(true);
  }
}
