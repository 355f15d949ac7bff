package org.martlet.containerserver.server;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.exchange.RowsProof;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.http.Response;
import org.martlet.common.model.Digest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingReader;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.server.device.KeptPieces;
import org.martlet.containerserver.server.device.ListingMemory;

/// Answers with a listing of any size, with its length, in bounded memory.
///
/// The listing is first written completely, to find its length. As much as possible stays in
/// memory. The rest is written again from the same snapshot, piece by piece while the client reads
/// it. So no listing is refused because it is too large, or because other clients are slow.
final class ListingAnswer {
  private final ListingMemory memory;

  ListingAnswer(ListingMemory memory) {
    this.memory = memory;
  }

  /// @param reader closed when it is no longer needed
  /// @param headers makes the headers of the answer, except those of its body, or refuses it
  /// @return 204 if the listing is an empty text
  <R> Response of(
      ListingReader<R> reader,
      ListingWriter<R> writer,
      Function<ListingState, Headers> headers,
      Call call)
      throws ListingFault {
    ListingPieces<R> pieces = new ListingPieces<>(reader, writer);
    KeptPieces kept = memory.pieces();
    try {
      Headers all = headers.apply(reader.state()).set("Content-Type", writer.contentType());
      Written written = write(pieces, kept);
      if (pieces.hasSealedHashes()) {
        all.set(BackendHeaders.SEALED_HASHES, "true");
      }
      if (call.fields().isTrue(BackendHeaders.TELL_SPAN)) {
        reader.proof().write(all);
      }
      Body body = body(written, pieces, kept, call.lane());
      return body.length() == 0 ? Response.empty(204, all) : new Response(200, all, body);
    } catch (ListingFault | RuntimeException e) {
      kept.close();
      pieces.close();
      throw e;
    }
  }

  /// Adds the digest of the rows that a HEAD asks about.
  ///
  /// @param limit the most entries of a page
  /// @throws Refused 400 if the span is malformed
  static void addSpanDigest(Call call, ListingId id, int limit, Headers headers)
      throws ListingFault {
    Optional<RowSpan> span;
    try {
      span = RowsProof.of(call.request().headers()).span();
    } catch (IllegalArgumentException e) {
      throw new Refused(400, String.valueOf(e.getMessage()));
    }
    if (span.isPresent()) {
      Optional<Digest> digest = call.device().online().store().digest(id, span.get(), limit);
      new RowsProof(Optional.empty(), span, digest).write(headers);
    }
  }

  /// @param rest where the pieces begin that are not kept; null if all are
  private record Written(long length, ListingPieces.@Nullable Mark rest) {}

  private static Written write(ListingPieces<?> pieces, KeptPieces kept) throws ListingFault {
    long length = 0;
    ListingPieces.@Nullable Mark rest = null;
    ListingPieces.Mark at = pieces.mark();
    for (byte[] piece = pieces.next(); piece.length > 0; piece = pieces.next()) {
      length += piece.length;
      if (rest == null && !kept.add(piece)) {
        rest = at;
      }
      at = pieces.mark();
    }
    return new Written(length, rest);
  }

  private static Body body(
      Written written, ListingPieces<?> pieces, KeptPieces kept, Executor device) {
    if (written.rest == null) {
      pieces.close();
      return kept.body();
    }
    pieces.goTo(written.rest);
    return ProducedBody.ofLength(written.length, new Source(kept, pieces, device), device);
  }

  /// First the pieces in memory, then the rest.
  private record Source(KeptPieces kept, ListingPieces<?> rest, Executor device)
      implements ProducedBody.Source {
    @Override
    public byte[] produce() throws IOException {
      byte[] piece = kept.take();
      try {
        return piece.length > 0 ? piece : rest.next();
      } catch (ListingFault e) {
        throw new IOException("a listing breaks off", e);
      }
    }

    @Override
    public void close() {
      kept.close();
      device.execute(rest::close);
    }
  }
}
