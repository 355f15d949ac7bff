package org.martlet.objectserver.store.engine;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LeafRefinement;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.index.TombstoneIndex;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.InlineBody;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StagedBlob;
import org.martlet.objectserver.volume.BodyChecksums;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordKind;

/// A request that waits for the committer.
sealed interface Request {
  /// The bytes of its body in memory.
  long bytes();

  /// Whether it has a file that must be removed if it is refused.
  default boolean bringsFile() {
    return false;
  }

  /// Answers that the committer did not do it. Has no effect if it was answered before.
  void refuse(MutationOutcome.Refusal refusal);

  /// A mutation, with the state that it had found when it was queued. This can save the committer a
  /// read.
  ///
  /// @param seenAt how many changes the index had at that time; -1 if the state could not be read
  record Change(
      Mutation mutation, Current seen, long seenAt, CompletableFuture<MutationOutcome> answer)
      implements Request {
    ObjectKey key() {
      return mutation.key();
    }

    @Override
    public long bytes() {
      return body(mutation) instanceof InlineBody inline ? inline.size() : 0;
    }

    @Override
    public boolean bringsFile() {
      return body(mutation) instanceof StagedBlob;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(refusal);
    }

    static @Nullable NewBody body(Mutation mutation) {
      return switch (mutation) {
        case Mutation.Put put -> put.body();
        case Mutation.Apply apply -> apply.body().orElse(null);
        case Mutation.Post post -> null;
        case Mutation.SetRegisters registers -> null;
        case Mutation.Attended attended -> body(attended.change());
        case Mutation.Delete delete -> null;
        case Mutation.Forget forget -> null;
      };
    }
  }

  /// The object is damaged, if it still is in the place where the damage was found.
  ///
  /// @param successor see [Successors]
  record Quarantine(
      ObjectKey key,
      IndexEntry damaged,
      Optional<Envelope> successor,
      CompletableFuture<Boolean> answer)
      implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(false);
    }
  }

  /// Listing updates were delivered.
  record Clear(List<DueMark> marks, CompletableFuture<Boolean> answer) implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(false);
    }
  }

  /// Candidate orphans. Those that can never be referenced again are deleted.
  record Sweep(List<Long> blobs, CompletableFuture<Integer> answer) implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(0);
    }
  }

  /// Write an object or gone record again, at the end of the log, unless it has changed.
  ///
  /// @param found the entry with which the copy was read
  record Relocate(ObjectKey key, IndexEntry found, Copy copy, CompletableFuture<Boolean> answer)
      implements Request {
    @Override
    public long bytes() {
      return copy instanceof Copy.Whole whole ? whole.checksums().size() : 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(false);
    }
  }

  /// Begin a new volume. The answer is its number, or empty if none was begun.
  record BeginVolume(CompletableFuture<OptionalInt> answer) implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(OptionalInt.empty());
    }
  }

  /// The content of a relocated record.
  sealed interface Copy {
    /// A gone record of this kind.
    ///
    /// @param volumeStays whether the earlier records of its own volume will outlive it
    record Gone(RecordKind kind, boolean volumeStays) implements Copy {}

    /// An object or a tombstone.
    ///
    /// @param place the place of the body; null if the body goes into the record
    /// @param body the body that goes into the record
    record Whole(
        Envelope envelope,
        @Nullable BodyLocation place,
        List<ByteBuffer> body,
        BodyChecksums checksums)
        implements Copy {}
  }

  /// Begin finer digests, after the requests that are queued before this one. The answer is empty
  /// if they were not begun.
  record BeginRefinement(int leafBits, CompletableFuture<Optional<LeafRefinement>> answer)
      implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(Optional.empty());
    }
  }

  /// The next piece of finer digests.
  ///
  /// @param piece null if all are done: the finer digests then replace the others
  record Refine(
      LeafRefinement refinement,
      LeafRefinement.@Nullable Leaves piece,
      CompletableFuture<Boolean> answer)
      implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(false);
    }
  }

  /// Give up the finer digests.
  record EndRefinement(LeafRefinement refinement, CompletableFuture<Boolean> answer)
      implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(false);
    }
  }

  /// Add earlier tombstones to the index by time.
  ///
  /// @param asOf how many changes the index had before they were read
  record IndexTombstones(
      List<ObjectIndex.KeyedEntry> found,
      long asOf,
      TombstoneIndex.Progress reached,
      CompletableFuture<Boolean> answer)
      implements Request {
    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      answer.complete(false);
    }
  }

  /// A request that waited too long, and must be refused.
  record Expired(Request request) implements Request {
    @Override
    public long bytes() {
      return request.bytes();
    }

    @Override
    public void refuse(MutationOutcome.Refusal refusal) {
      request.refuse(refusal);
    }
  }
}
