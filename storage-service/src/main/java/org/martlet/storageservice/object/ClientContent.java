package org.martlet.storageservice.object;

import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Md5;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SizeFailure;
import org.martlet.storageservice.digest.Md5Stream;

/// A body as the client sends it: its size is limited, and its ETag is its MD5. Always close it.
final class ClientContent implements Content, AutoCloseable {
  private final BlockingBody source;
  private final long length;
  private final Intake intake;

  /// What [#whole] has read of a long body.
  private Chunk beginning = Chunk.END;

  private long received;
  private @Nullable Md5Stream md5;
  private @Nullable String etag;

  ClientContent(Body body, Intake intake) {
    this.source = new BlockingBody(body);
    this.length = body.length();
    this.intake = intake;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public Optional<byte[]> whole(ByteSize enough) throws InterruptedException {
    BodyPrefix prefix = BodyPrefix.read(source, length, enough);
    if (prefix.bytes().length > intake.maxSize().bytes()) {
      throw new SizeFailure(prefix.bytes().length, intake.maxSize().bytes());
    }
    if (prefix.isWhole()) {
      etag = Md5.hex(prefix.bytes());
      return Optional.of(prefix.bytes());
    }
    beginning = Chunk.of(prefix.bytes());
    return Optional.empty();
  }

  @Override
  public Chunk read() throws InterruptedException {
    if (received == 0) {
      source.allowLongChunks();
    }
    Chunk chunk = beginning.size() > 0 ? beginning : next(source);
    beginning = Chunk.END;
    try {
      received += chunk.size();
      if (received > intake.maxSize().bytes()) {
        throw new SizeFailure(received, intake.maxSize().bytes());
      }
      md5().update(chunk.bytes());
      return chunk.retain();
    } finally {
      chunk.release();
    }
  }

  private Md5Stream md5() {
    if (md5 == null) {
      md5 = intake.hashing().open();
    }
    return md5;
  }

  @Override
  public String etag() throws InterruptedException {
    if (etag == null) {
      etag = HexFormat.of().formatHex(md5().digest());
    }
    return etag;
  }

  @Override
  public void close() {
    if (md5 != null) {
      md5.close();
    }
  }

  static Chunk next(BlockingBody source) throws InterruptedException {
    try {
      return source.read();
    } catch (HttpFault e) {
      throw brokenOff(e);
    }
  }

  /// The failure for a client whose body does not arrive as announced.
  private static Failure brokenOff(HttpFault fault) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return switch (fault.kind()) {
      case TIMEOUT -> new Failure(Failure.Plain.CLIENT_TOO_SLOW);
      case TOO_LARGE -> new Failure(Failure.Plain.TOO_LARGE);
      case PROTOCOL -> new Failure(Failure.Plain.INVALID);
      case EXHAUSTED -> Failure.unavailable("there is no room for the client's body", fault);
      case CONNECT, CLOSED, ABORTED -> new Failure(Failure.Plain.CLIENT_GONE);
    };
  }
}
