package org.martlet.bench;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.kv.KeyValueFigure;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.BlockUpkeep;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.DigestKey;
import org.martlet.containerserver.listing.Listed;
import org.martlet.containerserver.listing.ListingEnvironment;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingQuery;
import org.martlet.containerserver.listing.ListingReader;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.ListingStoreConfig;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.RowType;

/// Measures one large listing of random names on one device, with a cache of 64 MiB.
///
/// `ListingLoad DIRECTORY ROWS LOAD...`: see `bench/README.md`. Each load begins with a start of
/// the database, which stays in the directory for the next one.
public final class ListingLoad {
  private static final KeyValueConfig SMALL_CACHE =
      new KeyValueConfig(ByteSize.ofMiB(64), ByteSize.ofMiB(32), 2, 1024);
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final PathHasher HASHER = new PathHasher("", "bench");
  private static final ListingId ID = ListingId.of(ObjectPath.container("AUTH_b", "large"), HASHER);
  private static final int WRITES = 400_000;
  private static final int DELETES = 200_000;
  private static final int BATCH = 250;
  private static final int BATCHES_IN_FLIGHT = 16;
  private static final int PAGES = 2_000;
  private static final int PAGE = 1_000;

  private final SplittableRandom random = new SplittableRandom();
  private final Path device;
  private final int rows;

  private ListingLoad(Path device, int rows) {
    this.device = device;
    this.rows = rows;
  }

  /// @param args as above
  public static void main(String[] args) throws IOException, ListingFault, InterruptedException {
    if (args.length < 3) {
      throw new IllegalArgumentException(
          "usage: ListingLoad DIRECTORY ROWS fill|blocks|writes|pages|difference|deletes...");
    }
    ListingLoad load =
        new ListingLoad(Files.createDirectories(Path.of(args[0])), Integer.parseInt(args[1]));
    for (String name : List.of(args).subList(2, args.length)) {
      if (name.equals("fill")) {
        load.fill();
      } else {
        load.run(name);
      }
    }
  }

  private void run(String load) throws IOException, ListingFault, InterruptedException {
    ListingEnvironment environment =
        new ListingEnvironment(
            HASHER,
            new DigestKey("bench".getBytes(StandardCharsets.UTF_8)),
            InstantSource.system(),
            Ticker.systemTicker(),
            new SimpleMeterRegistry());
    ListingStoreConfig patient = new ListingStoreConfig(50_000, 4_000, PATIENCE, PATIENCE);
    try (KeyValueEngine databases = new KeyValueEngine(SMALL_CACHE);
        ListingStore store =
            ListingStore.open(device, new RealDisk(), databases, patient, environment)) {
      merge(store, 1, n -> row(anyName(), false));
      switch (load) {
        case "blocks" -> blocks(store);
        case "writes" -> writes(store);
        case "pages" -> pages(store);
        case "difference" -> difference(store);
        case "deletes" -> deletes(store);
        default -> throw new IllegalArgumentException("there is no load " + load);
      }
    }
  }

  private String name(long first) {
    return HexFormat.of().toHexDigits(first) + HexFormat.of().toHexDigits(random.nextLong());
  }

  private String anyName() {
    return name(random.nextLong());
  }

  private ListingRow row(String name, boolean isDeleted) {
    Timestamp at = Timestamp.of(Instant.now());
    return isDeleted
        ? new ListingRow(name, at, at, at, true, 0, "", "", 0)
        : new ListingRow(
            name, at, at, at, false, random.nextInt(1 << 20), anyName(), "image/jpeg", 0);
  }

  /// Puts the rows straight into the database, so the totals do not count them. Nine tenths come in
  /// order. The rest comes at random, and gives the database the levels of one that has grown so.
  private void fill() throws IOException {
    ProcessCost cost = new ProcessCost();
    int inOrder = rows / 10 * 9;
    long gap = Long.divideUnsigned(-1, inOrder);
    put(KeyValueConfig.DEFAULT, inOrder, n -> name(n * gap + random.nextLong(gap)));
    long bytes = put(SMALL_CACHE, rows - inOrder, n -> anyName());
    cost.print("fill to " + (bytes >> 20) + " MiB", rows);
  }

  /// @return the bytes of all tables
  private long put(KeyValueConfig config, int count, IntFunction<String> names) throws IOException {
    try (KeyValueEngine databases = new KeyValueEngine(config);
        KeyValueStore store =
            databases.open(device.resolve("listings"), ListingKeys.FAMILIES, LogUse.MIXED)) {
      KeyValueBatch batch = store.newBatch();
      for (int n = 0; n < count; n++) {
        String name = names.apply(n);
        byte[] key = ListingKeys.row(ID, true, name.getBytes(StandardCharsets.UTF_8));
        batch.put(ListingKeys.ROWS, key, RowType.OBJECTS.encode(row(name, false)));
        if (batch.count() == PAGE || n == count - 1) {
          store.write(batch, WriteMode.NO_LOG);
          batch.clear();
        }
      }
      store.flush();
      return store.figure(KeyValueFigure.TABLE_BYTES);
    }
  }

  private static void merge(ListingStore store, int count, IntFunction<ListingRow> row) {
    Containers containers = new Containers(store, MetadataLimits.DEFAULT);
    ArrayDeque<CompletableFuture<?>> waiting = new ArrayDeque<>();
    for (int from = 0; from < count; from += BATCH) {
      List<ListingRow> batch =
          IntStream.range(from, Math.min(count, from + BATCH)).mapToObj(row).toList();
      waiting.add(containers.merge(List.of(new Containers.Rows(ID, batch, OptionalInt.of(0)))));
      if (waiting.size() == BATCHES_IN_FLIGHT) {
        waiting.remove().join();
      }
    }
    waiting.forEach(CompletableFuture::join);
  }

  private static void blocks(ListingStore store) throws ListingFault {
    ProcessCost cost = new ProcessCost();
    BlockUpkeep upkeep = new BlockUpkeep(store);
    upkeep.begin();
    int steps = 0;
    while (upkeep.step()) {
      steps++;
    }
    cost.print("blocks in " + steps + " steps", 1);
  }

  private void writes(ListingStore store) {
    merge(store, WRITES / 8, n -> row(anyName(), false));
    ProcessCost cost = new ProcessCost();
    merge(store, WRITES, n -> row(anyName(), false));
    cost.print("writes", WRITES);
  }

  private static List<Listed<ListingRow>> page(ListingStore store, String marker, int limit)
      throws ListingFault {
    ListingQuery query =
        new ListingQuery(limit, marker, "", "", "", null, false, false, OptionalInt.empty());
    try (ListingReader<ListingRow> reader =
        new Containers(store, MetadataLimits.DEFAULT).list(ID, query)) {
      return reader.next(Integer.MAX_VALUE);
    }
  }

  private void pages(ListingStore store) throws ListingFault {
    for (int n = 0; n < PAGES / 4; n++) {
      page(store, anyName(), PAGE);
    }
    ProcessCost cost = new ProcessCost();
    for (int n = 0; n < PAGES; n++) {
      page(store, anyName(), PAGE);
    }
    cost.print("pages", PAGES);
  }

  /// What one replica does to find a row that differs: it answers for the whole listing in large
  /// blocks, for one of them in small ones, and for one of those row by row.
  private void difference(ListingStore store) throws ListingFault {
    ListingReplicas replica = new ListingReplicas(store, MetadataLimits.DEFAULT);
    String name = anyName();
    ProcessCost cost = new ProcessCost();
    RowSpan span = blockOf(replica, blockOf(replica, RowSpan.ALL, 16, name), 8, name);
    BitSet leaf = new BitSet();
    leaf.set(0);
    replica.rows(ID.kind(), ID.hash(), leaf, span, PAGE, PATIENCE);
    cost.print("difference", 1);
  }

  private static RowSpan blockOf(ListingReplicas replica, RowSpan span, int edge, String name)
      throws ListingFault {
    List<RowSpan> blocks = new ArrayList<>();
    String after = span.after();
    do {
      RowSpan rest = new RowSpan(after, span.to());
      for (RowBlocks.Block block :
          replica.blocks(ID.kind(), ID.hash(), rest, edge, PATIENCE).orElseThrow().blocks()) {
        blocks.add(new RowSpan(after, block.last()));
        after = block.last();
      }
    } while (!after.equals(span.to()));
    return blocks.stream()
        .filter(block -> RowNames.compare(name, RowNames.orPastAll(block.to())) <= 0)
        .findFirst()
        .orElseThrow();
  }

  /// Deletes the first names, and then lists the first page once a second.
  private void deletes(ListingStore store) throws ListingFault, InterruptedException {
    List<Listed<ListingRow>> first = page(store, "", DELETES);
    ProcessCost cost = new ProcessCost();
    merge(
        store, first.size(), n -> row(((Listed.Item<ListingRow>) first.get(n)).row().name(), true));
    cost.print("deletes", first.size());
    for (int second = 0; second < 6; second++) {
      long began = System.nanoTime();
      page(store, "", PAGE);
      DeviceLoad.print("first page after %d s: %.1f ms", second, (System.nanoTime() - began) / 1e6);
      Thread.sleep(Duration.ofSeconds(1));
    }
  }
}
