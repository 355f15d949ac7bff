package org.martlet.storageservice.object;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.HttpFault;

/// The body of a copy's source. Every error looks as if the source had broken off, since the client
/// sent no content and is not to blame.
final class CopySource extends ForwardingBody {

  CopySource(Body source) {
    super(source);
  }

  @Override
  public CompletableFuture<Chunk> next() {
    return source
        .next()
        .exceptionallyCompose(
            problem ->
                CompletableFuture.failedFuture(
                    new HttpFault(
                        HttpFault.Kind.CLOSED, "the source broke off", HttpFault.of(problem))));
  }
}
