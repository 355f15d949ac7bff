package org.martlet.proxyserver.s3.body;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.ChunkSignatures;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;

/// The content of an upload without the frames around it.
///
/// Content is passed on as it arrives: nothing waits for a check, and only small chunks are copied.
/// It may be trusted only once [#next] has reported the end.
///
/// - Errors: [#next] fails in place of the end if a checksum or signature does not match. A caller
///   that commits only at the end therefore never stores wrong content. [#problem] then has the
///   error for the client; it is empty if the client is not at fault.
/// - Bounds: two chunks: the one returned last, and the one being read.
/// - Threads: as [Body]. The thread that calls [#next] computes checksums, not an event loop.
public final class UploadBody implements Body {
  /// Smaller pieces are joined if more has arrived: otherwise each piece would keep a whole buffer
  /// alive.
  static final int SMALL = 4096;

  private static final String LENGTH = "x-amz-decoded-content-length";

  private final Body received;
  private final Checks checks;
  private final @Nullable AwsChunkedDecoder frames;
  private final long length;

  private @Nullable Chunk piece;
  private ByteBuffer unread = ByteBuffer.allocate(0);

  /// The chunk returned last, until it is added to the checksums.
  private @Nullable Chunk unchecked;

  /// Bytes of content that were read.
  private long provided;

  private boolean closed;
  private volatile @Nullable S3Exception problem;
  private volatile @Nullable List<Checksum> checksums;

  private UploadBody(
      Body received, Checks checks, @Nullable AwsChunkedDecoder frames, long length) {
    this.received = received;
    this.checks = checks;
    this.frames = frames;
    this.length = length;
  }

  /// @param received the body as it arrived
  /// @param headers of the request, without checksums of anything but the body, such as those of
  ///     CompleteMultipartUpload
  /// @param sha256 the signed hash of the body, in hexadecimal; empty unless the form is hashed
  /// @param chunks checks the signatures of chunks, if the form has them
  /// @throws S3Exception if the headers are already wrong
  public static UploadBody of(
      Body received,
      Headers headers,
      BodyForm form,
      String sha256,
      Optional<ChunkSignatures> chunks) {
    return of(received, headers, form, sha256, chunks, Optional.empty());
  }

  /// The same for a part of an upload that was begun with an algorithm.
  ///
  /// @param wanted an algorithm to compute in any case, besides the client's
  public static UploadBody of(
      Body received,
      Headers headers,
      BodyForm form,
      String sha256,
      Optional<ChunkSignatures> chunks,
      Optional<ChecksumAlgorithm> wanted) {
    long length = form.isFramed() ? announcedLength(headers) : received.length();
    if (length < 0 && form != BodyForm.IN_FORM) {
      throw new S3Exception(
          ErrorCode.MISSING_CONTENT_LENGTH,
          "Tell the length of the content in " + (form.isFramed() ? LENGTH : "Content-Length"));
    }
    Checks checks = new Checks(Announced.of(headers, form), sha256, wanted);
    @Nullable AwsChunkedDecoder frames =
        form.isFramed() ? new AwsChunkedDecoder(form, chunks, length) : null;
    return new UploadBody(received, checks, frames, length);
  }

  /// Computes a checksum of content that the cluster itself copies. Its length may be unknown.
  public static UploadBody ofCopy(Body source, ChecksumAlgorithm algorithm) {
    BodyForm form = BodyForm.IN_FORM;
    return of(source, new Headers(), form, "", Optional.empty(), Optional.of(algorithm));
  }

  private static long announcedLength(Headers headers) {
    String text = headers.getOr(LENGTH, "").strip();
    if (text.isEmpty()) {
      return -1;
    }
    if (text.length() > 18 || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw new S3Exception(ErrorCode.INVALID_REQUEST, LENGTH + " is no number of bytes.");
    }
    return Long.parseLong(text);
  }

  /// The `Content-Encoding` of a body in frames without `aws-chunked`, which describes the frames.
  /// The rest stays as the client wrote it.
  public static String withoutFrames(String encoding) {
    return Arrays.stream(encoding.split(","))
        .filter(coding -> !coding.strip().equalsIgnoreCase("aws-chunked"))
        .collect(Collectors.joining(","))
        .strip();
  }

  /// Whether the client sends any checksum, as some operations require: `Content-MD5`, or one of
  /// `x-amz-checksum-…` in headers or trailer.
  public boolean hasChecksum() {
    return checks.areAsked();
  }

  /// Leaves the comparison with `Content-MD5` to a caller that computes the MD5 anyway, such as
  /// [org.martlet.storageservice.object.Objects#write]: MD5 is too slow to compute twice. Call
  /// it before anything is read.
  ///
  /// @return the MD5 that the content must have, in hexadecimal; empty if the client does not say
  public Optional<String> leaveMd5() {
    return checks.leaveMd5();
  }

  /// Reads a short document to its end, and waits for it.
  ///
  /// @param limit the most bytes to read
  /// @throws S3Exception if it is longer, does not match its checksum or signature, or breaks off
  public byte[] readAll(int limit) {
    try {
      return new BlockingBody(this).readAll(limit);
    } catch (HttpFault e) {
      throw problem()
          .orElseGet(
              () ->
                  e.kind() == HttpFault.Kind.TOO_LARGE
                      ? S3Errors.entityTooLarge(
                          "The body is longer than the " + limit + " bytes that are read of it.",
                          length,
                          limit)
                      : new S3Exception(ErrorCode.SERVICE_UNAVAILABLE, e));
    }
  }

  /// The client's error that ended the body, if there was one.
  public Optional<S3Exception> problem() {
    return Optional.ofNullable(problem);
  }

  /// The checksums of the whole content: first the one to store and to answer, then the client's if
  /// it is a different one.
  ///
  /// @throws IllegalStateException before the end was read
  public List<Checksum> checksums() {
    List<Checksum> computed = checksums;
    if (computed == null) {
      throw new IllegalStateException("the body was not read to its end");
    }
    return computed;
  }

  /// The attributes to store that are known only at the end, for
  /// [org.martlet.storageservice.object.Objects.NewObject].
  ///
  /// @throws IllegalStateException before the end was read
  public Headers attributes() {
    return checksums().getFirst().addTo(new Headers());
  }

  /// The bytes of content that were read. At the end, its length even if none was announced.
  public synchronized long size() {
    return provided;
  }

  /// The length of the content, without frames.
  @Override
  public long length() {
    return length;
  }

  @Override
  public CompletableFuture<Chunk> next() {
    CompletableFuture<Chunk> taker = new CompletableFuture<>();
    @Nullable S3Exception before = problem;
    if (before != null) {
      refuse(before, taker);
      return taker;
    }
    try {
      checkLast();
      advance(taker);
    } catch (S3Exception e) {
      refuse(e, taker);
    }
    return taker;
  }

  @Override
  public void allowLongChunks() {
    received.allowLongChunks();
  }

  /// Empty: this class has already used the trailers.
  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    free();
    received.close();
  }

  /// Reads until there is content or the end. This is a loop, so that many frames without content
  /// do not deepen the stack.
  private void advance(CompletableFuture<Chunk> taker) {
    while (true) {
      @Nullable Chunk content = content();
      if (content != null) {
        if (!taker.complete(content)) {
          content.release();
        }
        return;
      }
      if (checksums != null) {
        taker.complete(Chunk.END);
        return;
      }
      CompletableFuture<Chunk> more = received.next();
      if (!more.isDone()) {
        goOnWith(more, taker);
        return;
      }
      if (!took(more, taker)) {
        return;
      }
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // took() looks at the failure
  private void goOnWith(CompletableFuture<Chunk> more, CompletableFuture<Chunk> taker) {
    more.whenComplete(
        (chunk, fault) -> {
          try {
            if (took(more, taker)) {
              advance(taker);
            }
          } catch (S3Exception e) {
            refuse(e, taker);
          } catch (RuntimeException | Error e) {
            taker.completeExceptionally(e);
          }
        });
  }

  /// @return false at the end of the body
  private boolean took(CompletableFuture<Chunk> more, CompletableFuture<Chunk> taker) {
    Chunk chunk;
    try {
      chunk = more.join();
    } catch (RuntimeException e) {
      HttpFault fault = HttpFault.of(e);
      problem = clientsFault(fault);
      free();
      taker.completeExceptionally(fault);
      return false;
    }
    if (chunk.size() == 0) {
      checksums = checks.end(frames == null ? Map.of() : frames.end());
    } else {
      begin(chunk);
    }
    return true;
  }

  private synchronized @Nullable S3Exception clientsFault(HttpFault fault) {
    return switch (fault.kind()) {
      case CLOSED, PROTOCOL -> S3Errors.incompleteBody("The body ended early.", length, provided);
      case TIMEOUT -> new S3Exception(ErrorCode.REQUEST_TIMEOUT);
      case CONNECT, TOO_LARGE, EXHAUSTED, ABORTED -> null;
    };
  }

  private void refuse(S3Exception why, CompletableFuture<Chunk> taker) {
    problem = why;
    close();
    taker.completeExceptionally(
        new HttpFault(HttpFault.Kind.PROTOCOL, "an upload was refused", why));
  }

  private synchronized void begin(Chunk chunk) {
    if (closed) {
      chunk.release();
      return;
    }
    piece = chunk;
    unread = chunk.bytes();
  }

  /// The next content among the received bytes; null if more must arrive first.
  private synchronized @Nullable Chunk content() {
    Chunk from = piece;
    if (from == null) {
      return null;
    }
    int size = contentAhead();
    if (size > 0 && size < SMALL && size < unread.remaining()) {
      return together(size);
    }
    @Nullable Chunk content = null;
    if (size > 0) {
      content = from.slice(unread.position(), size);
      unchecked = content.retain();
      unread.position(unread.position() + size);
    }
    if (!unread.hasRemaining()) {
      piece = null;
      from.release();
    }
    return content;
  }

  private int contentAhead() {
    return frames == null ? unread.remaining() : frames.toContent(unread);
  }

  /// Copies all content of the piece into one chunk.
  private Chunk together(int first) {
    byte[] all = new byte[unread.remaining()];
    int filled = 0;
    for (int size = first; size > 0; size = contentAhead()) {
      check(unread.slice(unread.position(), size));
      unread.get(all, filled, size);
      filled += size;
    }
    dropPiece();
    return Chunk.of(all, 0, filled);
  }

  private void check(ByteBuffer content) {
    provided += content.remaining();
    checks.update(content);
    if (frames != null) {
      frames.passed(content);
    }
  }

  private synchronized void checkLast() {
    Chunk last = unchecked;
    if (last != null) {
      unchecked = null;
      try {
        check(last.bytes());
      } finally {
        last.release();
      }
    }
  }

  /// Frees received content when nobody reads on. Unlike [#close], this leaves the client's body
  /// open, so that the client gets an answer.
  public synchronized void free() {
    closed = true;
    dropPiece();
    Chunk last = unchecked;
    unchecked = null;
    if (last != null) {
      last.release();
    }
  }

  private void dropPiece() {
    Chunk dropped = piece;
    piece = null;
    if (dropped != null) {
      dropped.release();
    }
  }
}
