package org.martlet.cli.user;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;

/// Sends small requests to one proxy, as they are.
///
/// - Errors: a [UserMistake] if there is no response.
/// - Bound: 64 MiB per response, for the status of a large cluster.
public final class ProxyClient implements AutoCloseable {
  private final ProxyAddress address;
  private final ProxyTransport transport;

  ProxyClient(ProxyAddress address) {
    this(address, new NetworkProxyTransport(address));
  }

  private ProxyClient(ProxyAddress address, ProxyTransport transport) {
    this.address = address;
    this.transport = transport;
  }

  /// For the proxy of this process, which needs no connection.
  static ProxyClient ofOwn(HttpHandler proxy) {
    String host = "localhost";
    return new ProxyClient(
        new ProxyAddress(URI.create("https://" + host), Optional.empty(), Optional.empty()),
        new OwnProxyTransport(proxy, host));
  }

  /// A response.
  public record Answer(int statusCode, HttpHeaders headers, String body) {}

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

  public Answer send(Call call) {
    URI url = address.url();
    try {
      return transport.send(call);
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
    transport.close();
  }
}
