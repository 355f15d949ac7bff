package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.HashList;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.device.Slices;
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
    return new WholeBody(budget)
        .gather(
            device,
            body,
            MAX_BYTES,
            buffers,
            pieces ->
                device
                    .lane()
                    .call(() -> screen(device, policy, to, frames(pieces)))
                    .thenCompose(
                        batch ->
                            batch
                                .verdicts()
                                .thenCompose(all -> merge(device, all, batch.frames()))));
  }

  /// @param verdicts may wait for other devices, which no work on the lane does
  private record Screened(
      List<FrameReader.Frame> frames, CompletableFuture<List<Verdict>> verdicts) {}

  private Screened screen(
      Device device, int policy, RecordMerger.Addressee to, List<FrameReader.Frame> frames) {
    List<Verdict> verdicts =
        frames.stream()
            .map(frame -> merger.judge(device, policy, frame.head(), frame.record(), to))
            .toList();
    return new Screened(frames, merger.screen(device, verdicts));
  }

  private CompletableFuture<Response> merge(
      Device device, List<Verdict> verdicts, List<FrameReader.Frame> frames) {
    return Slices.submit(
            device.lane(),
            IntStream.range(0, frames.size()).boxed().toList(),
            i -> frames.get(i).head().frameBytes(),
            i -> merge(device, verdicts.get(i), frames.get(i)))
        .thenApply(PeerAnswers::merged);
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
        }
      }
    };
  }

  private CompletableFuture<MergeResult> merge(
      Device device, Welcome welcome, List<ByteBuffer> body) throws StoreFault {
    if (welcome.bodyBytes() == FrameHead.OMITTED) {
      return merger.merge(device, welcome, Optional.empty());
    }
    if (welcome.bodyBytes() <= device.store().longInlineLimit()) {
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
