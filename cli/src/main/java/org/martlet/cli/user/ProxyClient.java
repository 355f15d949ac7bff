package org.martlet.cli.user;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.martlet.common.http.Headers;
import org.martlet.common.http.client.ForeignClient;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;

/// Sends small requests to one proxy, as they are.
///
/// - Errors: a [UserMistake] if there is no response.
/// - Bound: 64 MiB per response, for the status of a large cluster.
public final class ProxyClient implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration ANSWER = Duration.ofSeconds(60);
  private static final int MAX_BYTES = 64 << 20;

  private final ProxyAddress address;
  private final ForeignClient client;

  ProxyClient(ProxyAddress address) {
    this.address = address;
    this.client = new ForeignClient(address.trust(), CONNECT);
  }

  /// A request.
  ///
  /// @param target path and query, percent-encoded
  public record Call(String method, String target, Headers headers, String body) {
    public Call(String method, String target) {
      this(method, target, new Headers(), "");
    }

    public Call with(String header, String value) {
      return new Call(method, target, headers.copy().set(header, value), body);
    }

    public byte[] bytes() {
      return body.getBytes(StandardCharsets.UTF_8);
    }

    /// Leaves out what may be secret.
    @Override
    public String toString() {
      return method + " " + target;
    }
  }

  public ProxyAddress address() {
    return address;
  }

  /// The header `Host` of requests, which has no port if it is the usual one.
  public String host() {
    URI url = address.url();
    int usual = url.getScheme().equals("https") ? 443 : 80;
    return url.getHost() + (url.getPort() < 0 || url.getPort() == usual ? "" : ":" + url.getPort());
  }

  public HttpResponse<String> send(Call call) {
    URI url = URI.create(address.url() + call.target());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url).method(call.method(), BodyPublishers.ofByteArray(call.bytes()));
    call.headers().forEach(request::header);
    try {
      return client.start(request.build(), BodyHandlers.ofString(), MAX_BYTES).await(ANSWER);
    } catch (ConnectException e) {
      throw new UserMistake("no server answers at " + url.getAuthority(), e);
    } catch (IOException e) {
      throw new UserMistake(url.getAuthority() + ": " + Failures.reason(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserMistake("interrupted", e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
