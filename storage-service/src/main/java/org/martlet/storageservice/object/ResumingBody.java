package org.martlet.storageservice.object;

import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.NodeIterator;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ContentRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Selection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The body of an object. If a device breaks off, another one continues.
///
/// - Another device's copy is taken only if data timestamp, ETag and size are the same.
/// - Several ranges are asked for again, and what was passed on is skipped. Devices agree on the
///   boundary between them.
/// - A whole object's CRC-32C is checked before its last piece is passed on. If it is wrong, the
///   body fails, so that the client sees a broken transfer instead of wrong content. That is left
///   out if all replicas are in this process, whose devices verify the very same buffers, and if
///   the body is encrypted, since each frame has a tag.
/// - Threads: one consumer; continues on event loops; nothing blocks.
final class ResumingBody implements Body {
  private static final Logger LOG = LoggerFactory.getLogger(ResumingBody.class);

  /// After a device has sent so much, those that failed before it may be back.
  private static final long PROGRESS = 1 << 20;

  private final StorageCluster cluster;
  private final Placement placement;
  private final BackendRequest request;
  private final ObjectHead first;
  private final ContentRange range;
  private final boolean isOfParts;
  private final String contentType;
  private final @Nullable CRC32C crc;
  private BackendNode node;
  private long given;
  private long resumedAt;
  private long toSkip;

  /// Null until a device breaks off.
  private @Nullable NodeIterator others;

  private volatile Body current;
  private volatile boolean closed;

  private ResumingBody(
      StorageCluster cluster,
      Placement placement,
      BackendRequest request,
      BackendAnswer answer,
      BackendNode node,
      ContentRange range) {
    this.cluster = cluster;
    this.placement = placement;
    this.request = request;
    this.first = answer.head();
    this.range = range;
    this.isOfParts = isOfParts(answer);
    this.contentType = answer.headers().getOr("Content-Type", "");
    this.node = node;
    this.current = answer.body();
    boolean checked =
        answer.status() == 200
            && first.crc32c().isPresent()
            && !answer.headers().contains(Attributes.CRYPTO)
            && !placement.members().stream().allMatch(cluster.client()::isLocal);
    this.crc = checked ? new CRC32C() : null;
  }

  /// Wraps the body of an answer to GET; one that cannot be resumed stays as it is.
  static BackendAnswer protect(
      StorageCluster cluster, Placement placement, BackendRequest request, BackendAnswer answer) {
    Optional<ContentRange> range = rangeOf(answer);
    if (range.isEmpty() || answer.node().isEmpty() || !answer.head().isLive()) {
      return answer;
    }
    Body body =
        new ResumingBody(cluster, placement, request, answer, answer.node().get(), range.get());
    return new BackendAnswer(answer.status(), answer.headers(), body, answer.node());
  }

  private static Optional<ContentRange> rangeOf(BackendAnswer answer) {
    long length = answer.body().length();
    if (answer.status() == 206 && !isOfParts(answer)) {
      return ContentRange.parse(answer.headers().get("Content-Range"))
          .filter(range -> range.length() == length);
    }
    return length > 0 ? Optional.of(new ContentRange(0, length - 1, length)) : Optional.empty();
  }

  private static boolean isOfParts(BackendAnswer answer) {
    return answer.status() == 206 && !answer.headers().contains("Content-Range");
  }

  @Override
  public long length() {
    return range.length();
  }

  @Override
  public CompletableFuture<Chunk> next() {
    CompletableFuture<Chunk> next = current.next();
    for (; next.isDone() && !next.isCompletedExceptionally(); next = current.next()) {
      if (!skips(next.join())) {
        return take(next.join());
      }
    }
    return after(
        next,
        (chunk, problem) -> {
          if (chunk == null) {
            return resume(problem);
          }
          return skips(chunk) ? next() : take(chunk);
        });
  }

  /// Releases a chunk if all of it was passed on before.
  private boolean skips(Chunk chunk) {
    if (chunk.size() == 0 || chunk.size() > toSkip) {
      return false;
    }
    toSkip -= chunk.size();
    chunk.release();
    return true;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the inner future is the result
  private static <T> CompletableFuture<Chunk> after(
      CompletableFuture<T> future,
      BiFunction<@Nullable T, @Nullable Throwable, CompletableFuture<Chunk>> step) {
    return future.handle(step).thenCompose(result -> result);
  }

  private CompletableFuture<Chunk> take(Chunk chunk) {
    int size = chunk.size();
    if (size == 0) {
      return given == range.length()
          ? CompletableFuture.completedFuture(chunk)
          : resume(new HttpFault(HttpFault.Kind.CLOSED, "the body ended early"));
    }
    if (toSkip > 0) {
      Chunk rest = chunk.slice((int) toSkip, size - (int) toSkip);
      toSkip = 0;
      chunk.release();
      return take(rest);
    }
    if (given + size > range.length()) {
      chunk.release();
      return failed(new HttpFault(HttpFault.Kind.PROTOCOL, "the body is longer than announced"));
    }
    given += size;
    if (crc != null) {
      crc.update(chunk.bytes());
      if (given == range.length() && !matches(crc)) {
        chunk.release();
        LOG.error("{} from {} has a wrong CRC-32C", request.path(), node.key());
        return failed(new HttpFault(HttpFault.Kind.PROTOCOL, "the body has a wrong checksum"));
      }
    }
    return CompletableFuture.completedFuture(chunk);
  }

  private boolean matches(CRC32C computed) {
    return HexFormat.of()
        .toHexDigits((int) computed.getValue())
        .equalsIgnoreCase(first.crc32c().orElse(""));
  }

  /// Continues from the next device that has the same content.
  private CompletableFuture<Chunk> resume(@Nullable Throwable problem) {
    Throwable why =
        problem == null ? new HttpFault(HttpFault.Kind.CLOSED, "no more pieces") : problem;
    if (closed) {
      return failed(why);
    }
    current.close();
    cluster.client().note(node, why);
    if (given - resumedAt >= PROGRESS) {
      others = null;
    }
    resumedAt = given;
    return given == range.length() ? ended() : tryNext(why);
  }

  /// The end of the body: all bytes were passed on, and only the end marker was missing.
  private static CompletableFuture<Chunk> ended() {
    return CompletableFuture.completedFuture(Chunk.END);
  }

  private CompletableFuture<Chunk> tryNext(Throwable why) {
    if (others == null) {
      others = cluster.nodesForRead(placement);
    }
    Optional<BackendNode> next = others.next();
    while (next.isPresent() && next.get().key().equals(node.key())) {
      next = others.next();
    }
    if (next.isEmpty()) {
      return failed(why);
    }
    BackendNode candidate = next.get();
    ContentRange rest = range.from(given);
    Headers headers =
        isOfParts ? request.headers() : Selection.ofStoredBytes(request.headers(), rest.request());
    HttpClient.Call call = cluster.client().send(candidate, 0, request.withHeaders(headers));
    return after(
        call.response(),
        (response, problem) -> {
          if (response != null) {
            return continueWith(candidate, rest, response, why);
          }
          if (problem != null) {
            cluster.client().note(candidate, problem);
          }
          return tryNext(why);
        });
  }

  private CompletableFuture<Chunk> continueWith(
      BackendNode candidate, ContentRange rest, Response response, Throwable why) {
    boolean same =
        response.status() == 206
            && continues(response, rest)
            && first.hasSameBody(ObjectHead.of(response.status(), response.headers()));
    if (!same || closed) {
      response.body().close();
      return closed ? failed(why) : tryNext(why);
    }
    LOG.info("{} continues from {} at byte {}", request.path(), candidate.key(), rest.first());
    node = candidate;
    toSkip = isOfParts ? given : 0;
    current = response.body();
    if (closed) {
      current.close();
    }
    return next();
  }

  private boolean continues(Response response, ContentRange rest) {
    Headers headers = response.headers();
    return isOfParts
        ? response.body().length() == range.length()
            && headers.getOr("Content-Type", "").equals(contentType)
        : ContentRange.parse(headers.get("Content-Range")).equals(Optional.of(rest));
  }

  private static CompletableFuture<Chunk> failed(Throwable why) {
    return CompletableFuture.failedFuture(why instanceof HttpFault ? why : HttpFault.of(why));
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    closed = true;
    current.close();
  }
}
