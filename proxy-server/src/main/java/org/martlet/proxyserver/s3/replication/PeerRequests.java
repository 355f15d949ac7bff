package org.martlet.proxyserver.s3.replication;

import com.google.common.base.Preconditions;
import java.io.IOException;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.remote.s3.PeerRequest;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.mirror.Peer;
import org.martlet.storageservice.mirror.martlet.Receiver;

/// Passes the requests of other Martlets to the receiver. The calling class has checked the right
/// to the bucket.
///
/// - Threads: any; blocks.
///
/// @param memory for the messages
public record PeerRequests(Receiver receiver, SharedMemory memory) {
  /// Memory for each byte of a message, with what is parsed from it.
  private static final int FACTOR = 4;

  public Response answer(RequestContext request, Caller caller, ObjectPath bucket)
      throws IOException, InterruptedException {
    try (SharedMemory.Part part = memory.part(Payer.of(request.user(), bucket.account()))) {
      PeerRequest sent = read(request, part);
      byte[] reply = receiver.receive(caller, bucket, sent.message(), sent.body());
      return new Response(200, Headers.of("Content-Type", PeerRequest.REPLY_TYPE), Body.of(reply));
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.CONFLICT
          ? new S3Exception(ErrorCode.INVALID_BUCKET_STATE, String.valueOf(failure.text()))
          : failure;
    }
  }

  private static PeerRequest read(RequestContext request, SharedMemory.Part part)
      throws IOException {
    try {
      Optional<String> otherProtocol = PeerRequest.otherProtocol(request.headers());
      if (otherProtocol.isPresent()) {
        // Sources of every protocol keep a change that gets this status, and send it again.
        throw new S3Exception(ErrorCode.SERVICE_UNAVAILABLE, otherProtocol.get());
      }
      int length = PeerRequest.messageLength(request.headers());
      Preconditions.checkArgument(
          length <= Peer.MAX_MESSAGE, "A message has up to %s bytes.", Peer.MAX_MESSAGE);
      if (!part.take((long) FACTOR * length)) {
        throw new S3Exception(
            ErrorCode.SLOW_DOWN, "Too many messages of replication are in memory.");
      }
      return PeerRequest.receive(request.headers(), request.body());
    } catch (IllegalArgumentException e) {
      throw new S3Exception(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
    }
  }
}
