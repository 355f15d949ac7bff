package org.martlet.objectserver.store.engine;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.SpaceUse;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.store.Admission;
import org.martlet.objectserver.store.InlineBody;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StagedBlob;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.Envelope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings mutations into the committer's queue, or refuses them and deletes their blobs.
///
/// - Threads: the callers'; reads from the disk.
record Submissions(DeviceParts parts, ObjectReads reads, CommitQueue queue, int inlineLimit) {
  private static final Logger LOG = LoggerFactory.getLogger(Submissions.class);
  private static final long NOT_SEEN = -1;

  CompletableFuture<MutationOutcome> submit(Mutation mutation, SpaceUse atLeast) {
    NewBody body = Request.Change.body(mutation);
    if (body instanceof InlineBody inline && inline.size() > inlineLimit) {
      throw new IllegalArgumentException("body is too large to be inline: " + inline.size());
    }
    if (body instanceof StagedBlob blob && !blob.claim()) {
      throw new IllegalArgumentException("the body was submitted or given up before");
    }
    Admission.checkSize(mutation);
    CompletableFuture<MutationOutcome> answer = new CompletableFuture<>();
    MutationOutcome.Refusal refusal = parts.health().unusable();
    if (refusal == null) {
      refusal = enqueue(mutation, atLeast, answer);
    }
    if (refusal != null) {
      dropBlob(body);
      answer.complete(refusal);
    }
    return body instanceof StagedBlob blob
        ? answer.whenComplete((outcome, failure) -> parts.blobs().settle(blob.id()))
        : answer;
  }

  private MutationOutcome.@Nullable Refusal enqueue(
      Mutation mutation, SpaceUse atLeast, CompletableFuture<MutationOutcome> answer) {
    try {
      long changes = parts.index().changes();
      Current seen = look(mutation);
      long seenAt = seen == null ? NOT_SEEN : changes;
      Current known = seen == null ? new Current(null, null) : seen;
      SpaceNeed need = SpaceNeed.of(mutation, known);
      MutationOutcome.Refusal lack = parts.health().letIn(need.use().orMore(atLeast), need.bytes());
      return lack == null || bringsNothing(mutation, known)
          ? queue.add(new Request.Change(mutation, known, seenAt, answer))
          : lack;
    } catch (StoreFault e) {
      LOG.warn("refused a mutation of {}", mutation.key().hash(), e);
      return e.refusal().orElseGet(() -> new MutationOutcome.Unavailable(parts.health().status()));
    }
  }

  /// A peer learns from the merge of such a record that this device has it, however full that is.
  private static boolean bringsNothing(Mutation mutation, Current known) {
    return mutation instanceof Mutation.Apply
        && Planner.plan(mutation, known) instanceof Plan.Answer answer
        && answer.outcome() instanceof MutationOutcome.Superseded;
  }

  /// Reads the record that the committer will need, so that it finds it in memory.
  ///
  /// @return null if the record is damaged, or has moved
  private @Nullable Current look(Mutation mutation) throws StoreFault {
    IndexEntry entry = reads.anyEntry(mutation.key());
    Current current = new Current(entry, null);
    if (entry != null
        && (entry.codedBody() != null
            || Planner.plan(mutation, current) instanceof Plan.NeedsRecord)) {
      Envelope envelope = reads.envelope(mutation.key(), entry);
      return envelope == null ? null : new Current(entry, envelope);
    }
    return current;
  }

  private void dropBlob(@Nullable NewBody body) {
    if (body instanceof StagedBlob blob && !parts.health().isOver()) {
      DeviceHealth.Watch watch = parts.health().watch();
      try {
        parts.blobs().delete(blob.id());
      } catch (DiskFault e) {
        LOG.warn("blob {} stays until the next audit", blob.id(), e);
      } finally {
        watch.end();
      }
    }
  }
}
