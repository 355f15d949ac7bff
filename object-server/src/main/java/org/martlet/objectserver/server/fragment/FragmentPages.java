package org.martlet.objectserver.server.fragment;

import com.google.common.collect.Lists;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.fragment.PageParser;
import org.martlet.common.http.Response;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.device.Slices;
import org.martlet.objectserver.server.object.Answers;
import org.martlet.objectserver.server.peer.FetchedFrames;
import org.martlet.objectserver.server.peer.PeerAnswers;
import org.martlet.objectserver.server.peer.WholeBody;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;

/// Reads and writes many fragments with one request, for repair.
record FragmentPages(
    PathHasher hasher, FragmentHomes homes, WholeBody bodies, ReadBuffers buffers) {
  private static final int LOOKUPS_AT_ONCE = 16;

  /// A fragment of a page that has arrived.
  private record Received(FragmentFrame frame, List<ByteBuffer> pieces)
      implements PageParser.Receiver {
    @Override
    public void bytes(ByteBuffer piece) {
      pieces.add(piece);
    }

    @Override
    public void end() {}
  }

  /// Sends the fragments in the order of the log. Each piece of work on the lane makes only a few
  /// lookups, since each may be a seek.
  CompletableFuture<Response> read(FragmentCall call, List<FragmentName> names) {
    DeviceLane lane = call.device().lane();
    CompletableFuture<List<IndexedObject>> found =
        CompletableFuture.completedFuture(new ArrayList<>());
    for (List<FragmentName> some : Lists.partition(names, LOOKUPS_AT_ONCE)) {
      found = found.thenCompose(before -> lane.call(() -> lookUp(call, some, before)));
    }
    return found.thenCompose(all -> lane.call(() -> send(call, all)));
  }

  private static List<IndexedObject> lookUp(
      FragmentCall call, List<FragmentName> names, List<IndexedObject> found) throws StoreFault {
    for (FragmentName name : names) {
      call.store().lookup(call.key(name)).ifPresent(found::add);
    }
    return found;
  }

  private Response send(FragmentCall call, List<IndexedObject> found) throws StoreFault {
    List<ObjectKey> keys =
        found.stream()
            .sorted(Comparator.comparingLong(IndexedObject::sequence))
            .map(IndexedObject::key)
            .toList();
    return PeerAnswers.of(
        FetchedFrames.begin(
            call.device(), keys, FragmentFrame.MAX_FRAGMENT, FragmentPages::head, buffers));
  }

  private static Optional<byte[]> head(OpenObject fragment, boolean withBody) {
    ObjectRecord record = fragment.object().record();
    return FragmentRecords.body(record)
        .filter(body -> withBody)
        .map(body -> new Described(record.path(), body))
        .map(described -> new FragmentFrame(FragmentRecords.name(record.key()), described).head());
  }

  /// Stores the fragments that have the CRCs in their descriptions.
  CompletableFuture<Response> write(FragmentCall call) {
    return bodies.gather(
        call.device(),
        call.server().request().body(),
        FragmentFrame.MAX_PAGE,
        buffers,
        pieces ->
            call.device()
                .lane()
                .call(() -> parse(call, pieces))
                .thenCompose(page -> write(call, page)));
  }

  private List<Received> parse(FragmentCall call, List<ByteBuffer> pieces) {
    List<Received> page = new ArrayList<>();
    PageParser parser =
        new PageParser(
            frame -> {
              check(call, frame, page.size());
              page.add(new Received(frame, new ArrayList<>()));
              return page.getLast();
            });
    try {
      pieces.forEach(parser::accept);
      parser.end();
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The page is not understood: " + e.getMessage());
    }
    return page;
  }

  private void check(FragmentCall call, FragmentFrame frame, int before) {
    if (before == FragmentLists.MAX_ITEMS) {
      throw new Refused(413, "A page has more than " + FragmentLists.MAX_ITEMS + " fragments");
    }
    if (!call.takes(frame.described().body())
        || !hasher.hash(frame.described().owner()).equals(frame.name().body().hash())) {
      throw new IllegalArgumentException(frame.name() + " has another owner or policy");
    }
  }

  private CompletableFuture<Response> write(FragmentCall call, List<Received> page) {
    return Slices.submit(
            call.device().lane(), page, one -> one.frame().length(), one -> store(call, one))
        .thenApply(stored -> PeerAnswers.of(FragmentLists.STORED.encode(stored)));
  }

  private CompletableFuture<Boolean> store(FragmentCall call, Received one) throws StoreFault {
    if (one.frame().length() <= call.store().longInlineLimit()) {
      return submit(call, one.frame(), NewBody.inline(one.pieces()));
    }
    try (BlobWriter writer = call.store().newBlob()) {
      for (ByteBuffer piece : one.pieces()) {
        writer.write(piece);
      }
      return submit(call, one.frame(), writer.finish());
    }
  }

  private CompletableFuture<Boolean> submit(FragmentCall call, FragmentFrame frame, NewBody bytes) {
    FragmentName name = frame.name();
    CodedBody body = frame.described().body();
    if (bytes.crc32c() != body.fragmentCrc(name.index())) {
      return CompletableFuture.completedFuture(false);
    }
    call.holdForRepair(name);
    return call.put(name, frame.described(), bytes)
        .thenApply(
            outcome -> {
              if (outcome instanceof MutationOutcome.Refusal refusal) {
                throw Answers.of(refusal);
              }
              return call.isStored(name, outcome, homes);
            });
  }
}
