package org.martlet.containerserver.listing;

import com.google.common.util.concurrent.AtomicLongMap;
import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.kv.ForwardingStore;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;

/// Databases that count the committer's reads of rows, and whose disk can be slow to answer for
/// some listings. The first read of a key is a seek.
///
/// Threads: any.
final class ColdKeyValues implements KeyValueOpener {
  final AtomicInteger committerSeeks = new AtomicInteger();
  final AtomicInteger committerGets = new AtomicInteger();

  /// How many threads have read a key of a slow listing, and wait for [#answer].
  final AtomicInteger held = new AtomicInteger();

  volatile boolean hasAllCached;
  volatile Runnable onRead = () -> {};

  private final AtomicLongMap<Thread> misses = AtomicLongMap.create();
  private final KeyValueOpener inner;
  private final Set<ByteBuffer> cached = ConcurrentHashMap.newKeySet();
  private final Set<ListingId> slow = ConcurrentHashMap.newKeySet();
  private final CountDownLatch answered = new CountDownLatch(1);

  ColdKeyValues(KeyValueOpener inner) {
    this.inner = inner;
  }

  void dropCache() {
    cached.clear();
    committerSeeks.set(0);
    committerGets.set(0);
  }

  void hold(ListingId listing) {
    slow.add(listing);
  }

  /// Later reads pass, and the held ones wait on.
  void holdNoMore() {
    slow.clear();
  }

  void answer() {
    answered.countDown();
  }

  private void read(KeyValueFamily family, byte[] key, boolean isGet) {
    if (!family.equals(ListingKeys.ROWS)) {
      return;
    }
    boolean isSeek = cached.add(ByteBuffer.wrap(key)) && !hasAllCached;
    onRead.run();
    misses.addAndGet(Thread.currentThread(), isSeek ? 1 : 0);
    if (Thread.currentThread().getName().startsWith("listing-committer")) {
      committerSeeks.addAndGet(isSeek ? 1 : 0);
      committerGets.addAndGet(isGet ? 1 : 0);
    }
    if (slow.stream().anyMatch(listing -> isOf(listing, key)) && answered.getCount() > 0) {
      held.incrementAndGet();
      Uninterruptibles.awaitUninterruptibly(answered);
    }
  }

  private static boolean isOf(ListingId listing, byte[] key) {
    byte[] prefix = ListingKeys.listing(listing.kind(), listing.hash());
    return Arrays.mismatch(prefix, key) == prefix.length;
  }

  @Override
  public KeyValueStore open(Path directory, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault {
    KeyValueStore store = inner.open(directory, families, log);
    return new ForwardingStore() {
      @Override
      protected KeyValueStore delegate() {
        return store;
      }

      @Override
      public long missesOfThread() {
        return misses.get(Thread.currentThread());
      }

      @Override
      public byte[] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
        byte[] value = store.get(family, key);
        read(family, key, true);
        return value;
      }

      @Override
      public List<byte[]> multiGet(KeyValueFamily family, List<byte[]> keys) throws KeyValueFault {
        List<byte[]> values = store.multiGet(family, keys);
        keys.forEach(key -> read(family, key, true));
        return values;
      }

      @Override
      public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
        read(family, range.lower(), false);
        return store.cursor(family, range);
      }
    };
  }
}
