package org.martlet.objectserver.index;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Digest;
import org.martlet.objectserver.state.ObjectKey;

/// Computes digests, counts, expiry times and live bytes of volumes again from the entries, and
/// compares them with the stored ones. The committer updates the stored ones by differences. So any
/// difference found here is a fault of this program or of the machine.
///
/// Threads: one; it reads a snapshot, so the index may change meanwhile.
final class IndexCheck {
  private static final int MAX_DIFFERENCES = 20;
  private static final int PACE_RECORDS = 1024;

  private final KeyValueReader snapshot;
  private final StateDigest digests;
  private final LeafForm form;
  private final ObjectIndex.Pace pace;
  private final Map<Integer, PolicyCounts> counts = new HashMap<>();
  private final Map<VolumeUse, Long> uses = new HashMap<>();
  private final List<String> differences = new ArrayList<>();
  private long records;
  private long expiring;
  private long expirySum;

  /// @param pace learns how many bytes of the index were read
  IndexCheck(KeyValueReader snapshot, StateDigest digests, LeafForm form, ObjectIndex.Pace pace) {
    this.snapshot = snapshot;
    this.digests = digests;
    this.form = form;
    this.pace = pace;
  }

  /// The findings.
  ///
  /// @param records how many entries there are
  /// @param differences descriptions of at most the first twenty
  record Result(long records, List<String> differences) {}

  Result run() throws IOException {
    try (KeyValueCursor leaves = snapshot.cursor(Keys.DIGESTS, KeyRange.all().readOnce());
        EntryCursor objects = new EntryCursor(snapshot, KeyRange.all().readOnce())) {
      LeafWalk walk = new LeafWalk(leaves);
      NameCheck names = new NameCheck(this::differs);
      objects.onNames(names::kept);
      FragmentCheck fragments = new FragmentCheck(snapshot, this::differs);
      TombstoneIndex.Check tombstones = new TombstoneIndex.Check(snapshot);
      long bytes = 0;
      for (boolean on = objects.first(); on; on = objects.next()) {
        ObjectKey key = objects.key();
        IndexEntry entry = objects.entry();
        count(key, entry);
        if (entry.clocks() != null) {
          walk.add(key, digests.of(key, entry.clocks()));
          if (key.isFragment()) {
            fragments.add(key, entry.clocks());
          }
        }
        addExpiry(key, entry);
        names.add(key, entry);
        tombstones.add(key, entry);
        bytes += objects.bytes();
        if (++records % PACE_RECORDS == 0) {
          pace.bytes(bytes);
          bytes = 0;
        }
      }
      walk.finish();
      names.finish();
      fragments.finish(pace);
      for (int policy : tombstones.differing(pace)) {
        differs("tombstones by time of policy " + policy, "some", "others");
      }
    }
    compareExpiries();
    compareMeta();
    return new Result(records, List.copyOf(differences));
  }

  private void addExpiry(ObjectKey key, IndexEntry entry) {
    if (entry.deleteAt() != 0) {
      expiring++;
      expirySum += hash(Keys.expiry(entry.deleteAt(), key));
    }
  }

  private static long hash(byte[] key) {
    return Hashing.farmHashFingerprint64().hashBytes(key).asLong();
  }

  /// Checks that every entry has its expiry, and that there are no others. It compares sums, and
  /// looks the entries up only if these differ.
  private void compareExpiries() throws IOException {
    long kept = 0;
    long sum = 0;
    try (KeyValueCursor cursor = snapshot.cursor(Keys.EXPIRIES, TombstoneIndex.OTHERS.readOnce())) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        sum += hash(cursor.key());
        if (++kept % PACE_RECORDS == 0) {
          pace.bytes(PACE_RECORDS * (long) cursor.key().length);
        }
      }
    }
    if (sum != expirySum) {
      findLostExpiries();
    }
    if (kept != expiring) {
      differs("objects that expire", kept, expiring);
    }
  }

  private void findLostExpiries() throws IOException {
    try (EntryCursor objects = new EntryCursor(snapshot, KeyRange.all().readOnce())) {
      for (boolean on = objects.first(); on; on = objects.next()) {
        pace.bytes(objects.bytes());
        long at = objects.entry().deleteAt();
        if (at != 0 && snapshot.get(Keys.EXPIRIES, Keys.expiry(at, objects.key())) == null) {
          differs("expiry of " + objects.key(), "never", at);
        }
      }
    }
  }

  private void count(ObjectKey key, IndexEntry entry) {
    PolicyCounts before = counts.getOrDefault(key.policy(), PolicyCounts.ZERO);
    counts.put(key.policy(), before.plus(key, entry, 1));
    VolumeUse.of(entry, (use, bytes) -> uses.merge(use, bytes, Long::sum));
  }

  private void differs(String what, Object stored, Object computed) {
    if (differences.size() < MAX_DIFFERENCES) {
      differences.add(what + ": the index says " + stored + ", its entries " + computed);
    }
  }

  private void compareMeta() throws KeyValueFault {
    try (KeyValueCursor meta = snapshot.cursor(Keys.META, FragmentKeys.OTHERS)) {
      for (boolean on = meta.first(); on; on = meta.next()) {
        compare(ByteBuffer.wrap(meta.key()), ByteBuffer.wrap(meta.value()));
      }
    }
    counts.forEach(
        (policy, count) -> {
          if (!count.equals(PolicyCounts.ZERO)) {
            differs("counts of policy " + policy, "nothing", count);
          }
        });
    uses.forEach((use, bytes) -> differs(use.toString(), "nothing", bytes));
  }

  private void compare(ByteBuffer key, ByteBuffer value) {
    byte prefix = key.get();
    switch (prefix) {
      case Keys.POLICY_PREFIX -> {
        int policy = Short.toUnsignedInt(key.getShort());
        var stored = PolicyCounts.read(value);
        PolicyCounts computed = counts.getOrDefault(policy, PolicyCounts.ZERO);
        counts.remove(policy);
        if (!stored.equals(computed)) {
          differs("counts of policy " + policy, stored, computed);
        }
      }
      case Keys.VOLUME_PREFIX, Keys.GONE_PREFIX -> {
        VolumeUse use = VolumeUse.read(prefix, key);
        long stored = value.getLong();
        long computed = uses.getOrDefault(use, 0L);
        uses.remove(use);
        if (stored != computed) {
          differs(use.toString(), stored, computed);
        }
      }
      default -> {}
    }
  }

  /// Compares the stored leaves with those computed from the entries. Both come in the same order.
  private final class LeafWalk {
    private final KeyValueCursor stored;
    private boolean onLeaf;
    private byte[] current = new byte[0];
    private Digest digest = Digest.ZERO;

    LeafWalk(KeyValueCursor stored) throws KeyValueFault {
      this.stored = stored;
      this.onLeaf = skipOthers(stored.first());
    }

    /// Skips the leaves of finer digests that are not finished.
    private boolean skipOthers(boolean isOn) throws KeyValueFault {
      boolean on = isOn;
      while (on && !form.isOf(LeafName.read(stored.key()))) {
        on = stored.next();
      }
      return on;
    }

    void add(ObjectKey key, Digest value) throws KeyValueFault {
      byte[] leaf = form.nameOf(key).key();
      if (!Arrays.equals(leaf, current)) {
        endLeaf();
        current = leaf;
      }
      digest = digest.xor(value);
    }

    private void endLeaf() throws KeyValueFault {
      if (digest.equals(Digest.ZERO)) {
        return;
      }
      skipBelow(current);
      if (onLeaf && Arrays.equals(stored.key(), current)) {
        Digest kept = Digest.read(ByteBuffer.wrap(stored.value()));
        if (!kept.equals(digest)) {
          differs("digest of leaf " + LeafName.read(current), kept, digest);
        }
        onLeaf = skipOthers(stored.next());
      } else {
        differs("digest of leaf " + LeafName.read(current), "nothing", digest);
      }
      digest = Digest.ZERO;
    }

    private void skipBelow(byte[] leaf) throws KeyValueFault {
      while (onLeaf && Arrays.compareUnsigned(stored.key(), leaf) < 0) {
        differs(
            "digest of leaf " + LeafName.read(stored.key()),
            Digest.read(ByteBuffer.wrap(stored.value())),
            "nothing");
        onLeaf = skipOthers(stored.next());
      }
    }

    void finish() throws KeyValueFault {
      endLeaf();
      byte[] behindAll = new byte[16];
      Arrays.fill(behindAll, (byte) 0xff);
      skipBelow(behindAll);
    }
  }
}
