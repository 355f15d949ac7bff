package org.martlet.e2e.chaos;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The connections to one proxy. Every request of a client passes here.
///
/// Threads: any.
final class Wire {
  /// Sees requests begin and end.
  interface Witness {
    Witness NOBODY = request -> (response, fault) -> {};

    /// @return gets the response, or else what has kept it away
    BiConsumer<@Nullable HttpResponse<byte[]>, @Nullable IOException> begins(HttpRequest request);
  }

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(10))
          .build();
  private final Witness witness;
  private volatile String url;

  Wire(String url) {
    this(url, Witness.NOBODY);
  }

  Wire(String url, Witness witness) {
    this.url = url;
    this.witness = witness;
  }

  /// The proxy has a new address.
  void moveTo(String other) {
    url = other;
  }

  URI uri(String path) {
    return URI.create(url + path);
  }

  HttpResponse<byte[]> exchange(HttpRequest request) throws IOException {
    var end = witness.begins(request);
    try {
      HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
      end.accept(response, null);
      return response;
    } catch (IOException e) {
      end.accept(null, e);
      throw e;
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  /// Begins a request, whose body comes only as fast as the caller reads.
  InputStream open(HttpRequest request) throws IOException, InterruptedException {
    return http.send(request, HttpResponse.BodyHandlers.ofInputStream()).body();
  }
}
