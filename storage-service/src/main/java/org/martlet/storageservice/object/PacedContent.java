package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;
import org.martlet.common.peer.Budget;

/// Content whose bytes a budget pays for.
record PacedContent(Content content, Budget budget) implements Content {
  @Override
  public long length() {
    return content.length();
  }

  @Override
  public Optional<byte[]> whole(ByteSize enough) throws InterruptedException {
    budget.pay(0, 1);
    Optional<byte[]> whole = content.whole(enough);
    whole.ifPresent(bytes -> budget.owe(bytes.length));
    return whole;
  }

  @Override
  public Chunk read() throws InterruptedException {
    budget.pay(0, 1);
    Chunk chunk = content.read();
    budget.owe(chunk.size());
    return chunk;
  }

  @Override
  public String etag() throws InterruptedException {
    return content.etag();
  }
}
