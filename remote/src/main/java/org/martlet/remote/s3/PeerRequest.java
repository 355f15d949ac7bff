package org.martlet.remote.s3;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Preconditions;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.Sha256;
import org.martlet.remote.SourceFault;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Reply;

/// What one Martlet sends to a bucket of another: a message, and then the body that it is about.
/// The signature covers the message's digest, and the message has that of the body.
///
/// - Shape: `docs/internals/protocol.md`, "Between clusters".
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PeerRequest(byte[] message, Body body) {
  public static final String SUBRESOURCE = "replica";

  /// Marks a reply, which the success page of a reverse proxy must not pass for.
  public static final String REPLY_TYPE = "application/vnd.martlet.replica";

  /// The number of the protocol between sites. A site takes requests only with its own number, so
  /// raise it when a release changes a message or a reply. Sites that name none have number 1.
  public static final int PROTOCOL = 3;

  private static final String FRAME = "x-amz-martlet-message";
  private static final Pattern FRAME_FIELDS =
      Pattern.compile(
          "(?:(?<protocol>\\d{1,9}) )?(?<length>[1-9]\\d{0,8}) (?<digest>[0-9a-f]{64})");

  /// Up to this length a request goes in one piece, which is repeated if a kept connection is
  /// closed.
  private static final int SHORT_BODY = 64 << 10;

  /// Closes the body.
  ///
  /// @param account of the bucket; empty for that of the key
  /// @return the reply
  /// @throws HttpFault if the body cannot be read, for which the destination is not to blame
  public byte[] send(S3Writes writes, String account, String bucket) throws SourceFault, HttpFault {
    Headers headers =
        Headers.of(FRAME, PROTOCOL + " " + message.length + " " + Sha256.hex(message));
    if (!account.isEmpty()) {
      headers.set("x-amz-expected-bucket-owner", account);
    }
    Joined joined = new Joined(Chunk.of(message), body, message.length + body.length());
    Body whole =
        body.length() > SHORT_BODY
            ? joined
            : Body.of(new BlockingBody(joined).readAll(message.length + SHORT_BODY));
    Reply reply;
    try {
      reply = writes.stream("POST", bucket, "", Query.flag(SUBRESOURCE), headers, whole);
    } catch (SourceFault e) {
      Throwable own = joined.failure;
      if (own != null) {
        throw HttpFault.of(own);
      }
      throw e;
    }
    // A site of protocol 1 cannot read the header, and names it in its error.
    if (reply.status() == 400 && ErrorReply.of(reply).message().startsWith(FRAME)) {
      throw reply.fault(SourceFault.Kind.UNAVAILABLE, mismatch(PROTOCOL, 1));
    }
    if (!reply.isSuccess()) {
      throw S3Writes.fault(reply);
    }
    if (!reply.header("Content-Type").orElse("").startsWith(REPLY_TYPE)) {
      throw reply.fault(SourceFault.Kind.UNAVAILABLE, "the response is not from a Martlet");
    }
    return reply.content();
  }

  /// Explains why a received request must wait if its sender speaks another protocol.
  ///
  /// @throws IllegalArgumentException if it announces no message
  public static Optional<String> otherProtocol(Headers headers) {
    int sender = Integer.parseInt(requireNonNullElse(frame(headers).group("protocol"), "1"));
    return sender == PROTOCOL ? Optional.empty() : Optional.of(mismatch(sender, PROTOCOL));
  }

  private static String mismatch(int source, int destination) {
    return "the source speaks replication protocol %d, and the destination %d: upgrade the %s. Changes wait until then"
        .formatted(source, destination, source < destination ? "source" : "destination");
  }

  /// The length of the message that a received request announces.
  ///
  /// @throws IllegalArgumentException if it has none
  public static int messageLength(Headers headers) {
    return Integer.parseInt(frame(headers).group("length"));
  }

  private static Matcher frame(Headers headers) {
    Matcher frame = FRAME_FIELDS.matcher(headers.getOr(FRAME, ""));
    Preconditions.checkArgument(
        frame.matches(),
        "The header %s must have the protocol, the length and the SHA-256 of the message.",
        FRAME);
    return frame;
  }

  /// Reads the message, whose length the caller has admitted.
  ///
  /// @throws IllegalArgumentException if it is not the announced one
  public static PeerRequest receive(Headers headers, Body whole) throws HttpFault {
    int length = messageLength(headers);
    Preconditions.checkArgument(
        whole.length() >= length, "The request needs a Content-Length that includes the message.");
    ByteBuffer message = ByteBuffer.allocate(length);
    byte[] beyond = {};
    while (message.hasRemaining()) {
      Chunk chunk = new BlockingBody(whole).read();
      Preconditions.checkArgument(chunk.size() > 0, "The message is cut off.");
      int wanted = Math.min(chunk.size(), message.remaining());
      ByteBuffer bytes = chunk.bytes().slice();
      message.put(bytes.slice(0, wanted));
      beyond = new byte[chunk.size() - wanted];
      bytes.get(wanted, beyond);
      chunk.release();
    }
    Preconditions.checkArgument(
        Sha256.hex(message.array()).equals(frame(headers).group("digest")),
        "The message has another SHA-256 than its header.");
    return new PeerRequest(
        message.array(), new Joined(Chunk.of(beyond), whole, whole.length() - length));
  }

  /// Bytes on the heap, and then a body.
  private static final class Joined extends ForwardingBody {
    private final long length;
    private Chunk first;
    private volatile boolean isClosed;
    private volatile @Nullable Throwable failure;

    Joined(Chunk first, Body rest, long length) {
      super(rest);
      this.first = first;
      this.length = length;
    }

    @Override
    public long length() {
      return length;
    }

    @Override
    public CompletableFuture<Chunk> next() {
      Chunk ready = first;
      first = Chunk.END;
      return ready.size() > 0
          ? CompletableFuture.completedFuture(ready)
          : source
              .next()
              .whenComplete(
                  (chunk, fault) -> {
                    if (!isClosed) {
                      failure = fault;
                    }
                  });
    }

    @Override
    public void allowLongChunks() {
      source.allowLongChunks();
    }

    @Override
    public void close() {
      isClosed = true;
      super.close();
    }
  }
}
