package org.martlet.objectserver.index;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.model.Digest;
import org.martlet.objectserver.state.ObjectKey;

/// Makes finer digests, while the present ones are in use.
///
/// A digest is the XOR of the values of its records. So a leaf is its value at some moment, XOR all
/// changes since then, in any order. From that moment on, every change also updates the finer
/// leaves. Meanwhile, this class reads a snapshot of the index from that moment, and its results
/// are added piece by piece ([IndexChange#add]). When everything is added, the finer leaves are
/// right. One batch then makes them current and removes the old ones ([IndexChange#end]). After a
/// crash before that, there are only leaves that nobody reads, and the next refinement removes
/// them.
///
/// Threads: one calls [#next]; it holds a snapshot of the database until it is closed.
public final class LeafRefinement implements AutoCloseable {
  /// The number of leaves in one piece.
  private static final int PIECE = 1024;

  private final KeyValueSnapshot snapshot;
  private final StateDigest digests;
  private final LeafForm form;
  private final EntryCursor cursor;
  private boolean begun;
  private boolean on;

  /// A piece of the finer digests.
  ///
  /// @param bytes how many bytes of the index were read for it
  public record Leaves(Map<LeafName, Digest> digests, long bytes) {}

  LeafRefinement(KeyValueSnapshot snapshot, StateDigest digests, LeafForm form)
      throws KeyValueFault {
    this.snapshot = snapshot;
    this.digests = digests;
    this.form = form;
    this.cursor = new EntryCursor(snapshot, KeyRange.all().readOnce());
  }

  LeafForm form() {
    return form;
  }

  /// Reads the next piece; null at the end.
  public @Nullable Leaves next() throws KeyValueFault {
    if (!begun) {
      begun = true;
      on = cursor.first();
    }
    Map<LeafName, Digest> found = new HashMap<>();
    long bytes = 0;
    for (int entries = 0; on && found.size() < PIECE && entries < PIECE * PIECE; entries++) {
      ObjectKey key = cursor.key();
      IndexEntry entry = cursor.entry();
      bytes += cursor.bytes();
      if (entry.clocks() != null) {
        found.merge(form.nameOf(key), digests.of(key, entry.clocks()), Digest::xor);
      }
      on = cursor.next();
    }
    return found.isEmpty() && !on ? null : new Leaves(found, bytes);
  }

  @Override
  public void close() {
    cursor.close();
    snapshot.close();
  }
}
