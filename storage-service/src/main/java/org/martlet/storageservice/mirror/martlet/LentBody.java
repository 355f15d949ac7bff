package org.martlet.storageservice.mirror.martlet;

import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;

/// The body of a message. If nobody takes it, it is read to its end, so that the sender hears the
/// reply.
final class LentBody implements AutoCloseable {
  private final Body body;
  private volatile boolean isTaken;

  LentBody(Body body) {
    this.body = body;
  }

  /// It counts as taken with its first read.
  Body take() {
    return Bodies.pulling(
        body.length(),
        () -> {
          isTaken = true;
          return body.next();
        },
        () -> {});
  }

  @Override
  public void close() {
    try (body) {
      var rest = new BlockingBody(body);
      while (!isTaken) {
        Chunk chunk = rest.read();
        isTaken = chunk.size() == 0;
        chunk.release();
      }
    } catch (HttpFault gone) {
      // Nobody waits for the reply.
    }
  }
}
