package org.martlet.objectserver.server.object;

import java.util.Optional;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.MessageLimits;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.wire.PipedChunk;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BlockSums;
import org.martlet.common.runtime.Pipes;
import org.martlet.objectserver.server.device.BodyLayout;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.device.StoredBody;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.StoreFault;

/// Makes the bodies of responses to GET. If the reader verifies them, whole blocks of a file go
/// from the page cache to the socket without a copy.
///
/// The first chunk is always read and verified here, so a replica that is damaged from its start
/// gives an error, and no response that breaks off.
///
/// @param chunkBytes the most bytes to read at once
public record ResponseBodies(ReadBuffers buffers, Pipes pipes, int chunkBytes) {
  private static final int BLOCK = BlockSums.BLOCK_BYTES;

  /// Called on one of the device's threads; takes the ownership of the object.
  ///
  /// @param headers of the response; they get the checksums that the reader needs
  public Body of(
      ServerRequest server, Device device, OpenBody object, BodyLayout layout, Headers headers)
      throws StoreFault {
    announce(server, object, layout);
    Optional<OpenBody.Unverified> unverified =
        server.takesPipes()
                && server.request().headers().contains(BackendHeaders.VERIFIES)
                && haveRoom(headers)
            ? unverified(object, layout)
            : Optional.empty();
    unverified.ifPresent(
        blocks -> headers.set(BackendHeaders.BLOCK_SUMS, BlockSums.encode(blocks.checksums())));
    return new StoredBody(
        object,
        layout,
        device.lane(),
        buffers,
        chunkBytes,
        unverified.map(blocks -> throughPipes(server, object, blocks)));
  }

  /// The same for a reader that wants the checksums also if the device verifies the blocks.
  public Body withChecksums(
      ServerRequest server, Device device, OpenBody object, BodyLayout layout, Headers headers)
      throws StoreFault {
    if (!server.takesPipes()) {
      announce(server, object, layout);
      unverified(object, layout)
          .ifPresent(
              blocks ->
                  headers.set(BackendHeaders.VERIFIED_SUMS, BlockSums.encode(blocks.checksums())));
    }
    return of(server, device, object, layout, headers);
  }

  /// Comes before anything is read, also checksums.
  private static void announce(ServerRequest server, OpenBody object, BodyLayout layout) {
    if (!object.isInMemory() && layout.parts().getFirst() instanceof BodyLayout.Stored only) {
      announce(server, object, only.range().start(), only.range().end());
    }
  }

  /// Background work reads only in its turns, and so not ahead.
  private static void announce(ServerRequest server, OpenBody object, long from, long to) {
    if (Priority.of(server.request()) == Priority.CLIENT) {
      object.expect(from, to);
    }
  }

  private StoredBody.Shortcut throughPipes(
      ServerRequest server, OpenBody object, OpenBody.Unverified blocks) {
    return (position, left) -> {
      announce(server, object, position, position + left);
      return pipes
          .filled(blocks.file(), position, (int) Math.min(left, Pipes.BYTES))
          .map(PipedChunk::new);
    };
  }

  /// Whether the checksums fit into the head, beside the fields that are added later.
  private static boolean haveRoom(Headers headers) {
    int bytes = 0;
    for (int i = 0; i < headers.size(); i++) {
      bytes += headers.nameAt(i).length() + headers.valueAt(i).length();
    }
    return bytes <= MessageLimits.DEFAULT.fieldBytes() / 2
        && headers.size() <= MessageLimits.DEFAULT.fieldCount() / 2;
  }

  private Optional<OpenBody.Unverified> unverified(OpenBody object, BodyLayout layout) {
    long length = layout.length();
    if (length <= StoredBody.SHORT_READ
        || length > BlockSums.MAX_BODY
        || !(layout.parts().getFirst() instanceof BodyLayout.Stored only)) {
      return Optional.empty();
    }
    long start = only.range().start();
    boolean isWholeBlocks =
        start % BLOCK == 0 && (length % BLOCK == 0 || only.range().end() == object.size());
    return isWholeBlocks
        ? object.unverified((int) (start / BLOCK), (int) Math.ceilDiv(length, BLOCK))
        : Optional.empty();
  }
}
