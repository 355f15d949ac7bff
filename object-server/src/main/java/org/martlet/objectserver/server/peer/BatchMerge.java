package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Refused;
import org.martlet.common.http.Response;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.HashList;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BodyPump;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.GatheredBody;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.peer.RecordMerger.Decided;
import org.martlet.objectserver.server.peer.RecordMerger.Verdict;
import org.martlet.objectserver.server.peer.RecordMerger.Welcome;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StoreFault;

/// `POST /<device>/replication/merge`: many records with small bodies. They are collected in memory
/// within the budget for bodies, and all queued before it waits for any of them, so that they share
/// group commits.
///
/// If the bytes are not valid frames, nothing is merged (400). A fault in one record affects only
/// that record.
final class BatchMerge {
  static final int MAX_BYTES = 16 << 20;

  private final RecordMerger merger;
  private final BodyBudget budget;
  private final ReadBuffers buffers;

  BatchMerge(RecordMerger merger, BodyBudget budget, ReadBuffers buffers) {
    this.merger = merger;
    this.budget = budget;
    this.buffers = buffers;
  }

  CompletableFuture<Response> merge(
      Device device, int policy, RecordMerger.Addressee to, Body body) {
    if (body.length() > MAX_BYTES) {
      body.close();
      throw tooLarge();
    }
    long bytes = body.length() < 0 ? MAX_BYTES : body.length();
    GatheredBody gathered = new GatheredBody(body.length(), buffers);
    return budget
        .take(device, bytes)
        .thenCompose(
            taken ->
                BodyPump.run(body, chunk -> gather(gathered, bytes, chunk))
                    .thenCompose(
                        whole -> device.lane().callAsync(() -> merge(device, policy, to, gathered)))
                    .whenComplete(
                        (done, failure) -> {
                          gathered.release();
                          budget.release(device, bytes);
                        }))
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                body.close();
              }
            });
  }

  private static Refused tooLarge() {
    return new Refused(413, "Frames are more than " + MAX_BYTES + " bytes together");
  }

  private static CompletableFuture<@Nullable Void> gather(
      GatheredBody gathered, long limit, Chunk chunk) {
    if (gathered.size() + chunk.size() > limit) {
      chunk.release();
      return CompletableFuture.failedFuture(tooLarge());
    }
    gathered.add(chunk);
    return CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<Response> merge(
      Device device, int policy, RecordMerger.Addressee to, GatheredBody gathered) {
    List<FrameReader.Frame> frames = frames(gathered.views());
    List<Verdict> verdicts =
        frames.stream()
            .map(frame -> merger.judge(device, policy, frame.head(), frame.record(), to))
            .toList();
    return merger
        .screen(device, verdicts)
        .thenCompose(screened -> device.lane().resumeAsync(() -> merge(device, screened, frames)));
  }

  private CompletableFuture<Response> merge(
      Device device, List<Verdict> verdicts, List<FrameReader.Frame> frames) {
    List<CompletableFuture<MergeResult>> results = new ArrayList<>();
    for (int i = 0; i < frames.size(); i++) {
      results.add(merge(device, verdicts.get(i), frames.get(i)));
    }
    return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
        .thenApply(
            all -> PeerAnswers.merged(results.stream().map(CompletableFuture::join).toList()));
  }

  private static List<FrameReader.Frame> frames(List<ByteBuffer> pieces) {
    List<FrameReader.Frame> frames = new ArrayList<>();
    FrameReader reader = new FrameReader(pieces);
    try {
      while (reader.hasNext()) {
        if (frames.size() == HashList.MAX_ENTRIES) {
          throw new Refused(413, "More than " + HashList.MAX_ENTRIES + " frames");
        }
        frames.add(reader.next());
      }
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The frames are not understood: " + e.getMessage());
    }
    return frames;
  }

  private CompletableFuture<MergeResult> merge(
      Device device, Verdict verdict, FrameReader.Frame frame) {
    return switch (verdict) {
      case Decided decided -> CompletableFuture.completedFuture(decided.result());
      case Welcome welcome -> {
        try {
          yield merge(device, welcome, frame.body());
        } catch (StoreFault e) {
          yield CompletableFuture.completedFuture(
              RecordMerger.refused(e.refusal().orElseGet(MutationOutcome.Busy::new)));
        } catch (RuntimeException e) {
          // Other queued records still use the memory: it is freed when all are done.
          yield CompletableFuture.failedFuture(e);
        }
      }
    };
  }

  private CompletableFuture<MergeResult> merge(
      Device device, Welcome welcome, List<ByteBuffer> body) throws StoreFault {
    if (welcome.bodyBytes() == FrameHead.OMITTED) {
      return merger.merge(device, welcome, Optional.empty());
    }
    if (welcome.bodyBytes() <= device.store().inlineLimit()) {
      NewBody inline = NewBody.inline(body);
      return RecordMerger.isBodyOf(welcome, inline)
          ? merger.merge(device, welcome, Optional.of(inline))
          : refused();
    }
    Optional<MergeResult> covered = merger.covered(device, welcome);
    return covered.isPresent()
        ? CompletableFuture.completedFuture(covered.get())
        : mergeBlob(device, welcome, body);
  }

  private CompletableFuture<MergeResult> mergeBlob(
      Device device, Welcome welcome, List<ByteBuffer> body) throws StoreFault {
    try (BlobWriter writer = device.store().newBlob(welcome.use())) {
      for (ByteBuffer piece : body) {
        writer.write(piece.duplicate());
      }
      NewBody blob = writer.finish();
      return RecordMerger.isBodyOf(welcome, blob)
          ? merger.merge(device, welcome, Optional.of(blob))
          : refused();
    }
  }

  private static CompletableFuture<MergeResult> refused() {
    return CompletableFuture.completedFuture(new MergeResult(Outcome.REFUSED, null));
  }
}
