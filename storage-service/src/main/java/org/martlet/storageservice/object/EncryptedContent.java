package org.martlet.storageservice.object;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.seal.Frames;
import org.martlet.storageservice.seal.Sealer;

/// The frames of a body, and after those of a manifest its clear appendix. Always close it.
final class EncryptedContent implements Content, AutoCloseable {
  private final Content plain;
  private final Sealer sealer;
  private final SharedMemory.Part memory;
  private @Nullable ManifestAppendix appendix;
  private Chunk current = Chunk.END;
  private ByteBuffer rest = current.bytes();

  /// Null until the plaintext has ended.
  private @Nullable String md5;

  /// @param memory pays for the frame that is being filled
  EncryptedContent(Content plain, Sealer sealer, SharedMemory.Part memory) {
    this.plain = plain;
    this.sealer = sealer;
    this.memory = memory;
    this.appendix = sealer.isManifest() ? new ManifestAppendix() : null;
  }

  @Override
  public long length() {
    return plain.length() < 0 || sealer.isManifest() ? -1 : Frames.storedSize(plain.length());
  }

  @Override
  public Optional<byte[]> whole(ByteSize enough) throws InterruptedException {
    Optional<byte[]> whole = plain.whole(enough);
    if (whole.isEmpty()) {
      if (!memory.take(Frames.STORED)) {
        throw new Failure(
            Failure.Kind.UNAVAILABLE, "Too many encrypted uploads run at once. Try again later.");
      }
      return whole;
    }
    md5 = plain.etag();
    feedAppendix(ByteBuffer.wrap(whole.get()));
    byte[] frames = sealer.frames().whole(whole.get());
    return Optional.of(appendix == null ? frames : Bytes.concat(frames, takeAppendix()));
  }

  @Override
  public Chunk read() throws InterruptedException {
    while (md5 == null) {
      if (!rest.hasRemaining()) {
        advance();
      } else if (sealer.frames().fill(rest)) {
        break;
      }
    }
    Chunk frame = sealer.frames().flush();
    return frame.size() > 0 ? frame : Chunk.of(takeAppendix());
  }

  private void advance() throws InterruptedException {
    releaseCurrent();
    current = plain.read();
    rest = current.bytes();
    if (current.size() == 0) {
      md5 = plain.etag();
    } else {
      feedAppendix(rest);
    }
  }

  private void feedAppendix(ByteBuffer manifest) {
    try {
      if (appendix != null) {
        appendix.feed(manifest);
      }
    } catch (IOException e) {
      throw noManifest();
    }
  }

  /// Empty if there is none, or no more.
  private byte[] takeAppendix() {
    try {
      byte[] bytes = appendix == null ? new byte[0] : appendix.finish();
      appendix = null;
      return bytes;
    } catch (IOException e) {
      throw noManifest();
    }
  }

  private static Failure noManifest() {
    return new Failure(Failure.Kind.INVALID, "The body of a static large object is no manifest.");
  }

  /// That of the plaintext, after its end.
  String md5() {
    return Optional.ofNullable(md5).orElseThrow();
  }

  @Override
  public boolean isOnHeap() {
    return true;
  }

  @Override
  public String etag() {
    return sealer.storedEtag();
  }

  private void releaseCurrent() {
    current.release();
    current = Chunk.END;
  }

  @Override
  public void close() {
    releaseCurrent();
    memory.close();
  }
}
