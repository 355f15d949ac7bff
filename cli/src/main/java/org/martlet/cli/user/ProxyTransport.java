package org.martlet.cli.user;

import java.io.IOException;
import java.time.Duration;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;

/// The way on which a [ProxyClient] reaches its proxy.
interface ProxyTransport extends AutoCloseable {
  Duration PATIENCE = Duration.ofSeconds(60);

  /// Of a response: the status of a large cluster has many.
  int MAX_BYTES = 64 << 20;

  Answer send(Call call) throws IOException, InterruptedException;

  @Override
  default void close() {}
}
