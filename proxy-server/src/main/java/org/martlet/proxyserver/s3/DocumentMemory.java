package org.martlet.proxyserver.s3;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;

/// Limits the memory for documents, since each is in memory as a whole: those that clients send,
/// as their bytes arrive, and long responses, until clients have read them. A sender whose share is
/// used up gets `SlowDown`.
///
/// - Threads: any.
final class DocumentMemory {
  /// Memory for each byte of a document: the received bytes and what is parsed from them.
  private static final int FACTOR = 4;

  /// A response up to this length takes no more memory than a connection has for itself.
  private static final int SHORT_RESPONSE = 64 << 10;

  /// Operations without a document whose responses may be long. Listings of objects and buckets
  /// have their own memory.
  private static final Set<S3Operation> LISTS =
      EnumSet.of(
          S3Operation.LIST_PARTS,
          S3Operation.LIST_MULTIPART_UPLOADS,
          S3Operation.GET_OBJECT_ATTRIBUTES);

  private final SharedMemory memory;

  /// @param memory for all requests together
  DocumentMemory(SharedMemory memory) {
    this.memory = memory;
  }

  /// Carries out an operation.
  @FunctionalInterface
  interface Work {
    Response answer() throws IOException, InterruptedException;
  }

  /// Answers a request, and charges its sender for its document and its response.
  ///
  /// @param account the account that the request is about
  /// @throws S3Exception `SlowDown`
  Response charging(RequestContext request, S3Operation operation, String account, Work work)
      throws IOException, InterruptedException {
    if (!operation.hasDocument() && !LISTS.contains(operation)) {
      return work.answer();
    }
    Charge charge = new Charge(memory.part(Payer.of(request.user(), account)));
    request.wrapBody(charge::asItArrives);
    try {
      return charge.untilSent(work.answer());
    } catch (IOException | InterruptedException | RuntimeException e) {
      charge.part.close();
      // Readers of the body only see that it broke off.
      if (charge.isRefused) {
        throw slowDown();
      }
      throw e;
    }
  }

  private static S3Exception slowDown() {
    return new S3Exception(
        ErrorCode.SLOW_DOWN,
        "Too many long documents are being sent or received now. Send fewer requests at once.");
  }

  /// The memory of one request.
  private static final class Charge {
    private final SharedMemory.Part part;
    private volatile boolean isRefused;

    Charge(SharedMemory.Part part) {
      this.part = part;
    }

    Body asItArrives(Body body) {
      return Bodies.pulling(
          body.length(), () -> body.next().thenApply(this::paid), body::trailers, body::close);
    }

    private Chunk paid(Chunk chunk) {
      if (!part.take((long) FACTOR * chunk.size())) {
        chunk.release();
        isRefused = true;
        throw slowDown();
      }
      return chunk;
    }

    Response untilSent(Response response) throws IOException {
      long length = response.body().length();
      if (length < 0) {
        // The work goes on, and still needs its document.
        return new Response(response.status(), response.headers(), part.during(response.body()));
      }
      if (length <= SHORT_RESPONSE) {
        part.close();
        return response;
      }
      if (!part.resize(length)) {
        response.body().close();
        throw slowDown();
      }
      byte[] content = new BlockingBody(response.body()).readAll((int) length);
      return new Response(
          response.status(), response.headers(), Bodies.sliced(content, part::close));
    }
  }
}
