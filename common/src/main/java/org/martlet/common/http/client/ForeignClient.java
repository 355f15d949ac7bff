package org.martlet.common.http.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.martlet.common.runtime.Failures;

/// HTTP/1.1 to a URL that an operator has named, over the JDK. It follows no redirect: only the
/// operator decides which addresses are called.
///
/// - Bounds: each response has a most size, and a deadline for its last byte.
/// - Errors: [Late], or the JDK's own [IOException]; callers put them into their words.
/// - Threads: any; blocks.
public final class ForeignClient implements AutoCloseable {
  private final HttpClient client;

  /// The response was not whole in time.
  public static final class Late extends IOException {
    private Late() {
      super("request timed out");
    }
  }

  /// @param trust the authorities, if they are not those of Java
  public ForeignClient(Optional<SSLContext> trust, Duration connectTimeout) {
    this(trust, HttpClient.newBuilder().connectTimeout(connectTimeout));
  }

  /// Connections have only the deadline of their request.
  public ForeignClient(SSLContext trust, Optional<InetSocketAddress> proxy) {
    this(
        Optional.of(trust),
        proxy
            .map(ProxySelector::of)
            .map(HttpClient.newBuilder()::proxy)
            .orElseGet(HttpClient::newBuilder));
  }

  private ForeignClient(Optional<SSLContext> trust, HttpClient.Builder builder) {
    trust.ifPresent(builder::sslContext);
    client =
        builder
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
  }

  /// For `http` URLs only. It saves the loading of ciphers and authorities, which takes a command
  /// longer than its requests.
  public static ForeignClient withoutTls(Duration connectTimeout) {
    SSLContext unused = new SSLContext(null, null, "none") {};
    return new ForeignClient(
        Optional.of(unused),
        HttpClient.newBuilder().connectTimeout(connectTimeout).sslParameters(new SSLParameters()));
  }

  /// A request that is under way.
  @FunctionalInterface
  public interface Call<T> {
    /// Closes the connection if the response is late, or the thread is interrupted.
    HttpResponse<T> await(Duration deadline) throws IOException, InterruptedException;
  }

  public <T> Call<T> start(HttpRequest request, BodyHandler<T> body, long maxBytes) {
    Future<HttpResponse<T>> response =
        client.sendAsync(request, BodyHandlers.limiting(body, maxBytes));
    return deadline -> {
      try {
        return response.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        throw new Late();
      } catch (ExecutionException e) {
        Throwable cause = Failures.cause(e);
        throw cause instanceof IOException fault
            ? fault
            : new IOException(Failures.reason(cause), cause);
      } finally {
        response.cancel(true);
      }
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
