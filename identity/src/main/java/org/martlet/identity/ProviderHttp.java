package org.martlet.identity;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.client.ForeignClient;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// HTTP to a provider, for use within [ProviderCalls]. It follows no redirect.
///
/// - Bounds: a response has 1 MiB at most, and must be whole within the timeout.
/// - Threads: any; blocks.
public final class ProviderHttp {
  private static final int MAX_BYTES = 1 << 20;

  private final ProviderLink link;
  private final OutgoingProxy.Choice proxies;

  /// By their proxies, of which there is one for each scheme at most.
  private final Map<Optional<OutgoingProxy>, ForeignClient> clients = new HashMap<>();

  /// Whether the provider has last been reached without the outgoing proxy that is set for it.
  private volatile boolean prefersDirect;

  public ProviderHttp(ProviderLink link) {
    this(link, OutgoingProxy.Choice.NONE);
  }

  public ProviderHttp(ProviderLink link, OutgoingProxy.Choice proxies) {
    this.link = link;
    this.proxies = proxies;
  }

  /// A machine's proxy is often set for other purposes, and cannot reach a provider in the own
  /// network. So a GET tries both ways, and other requests take the one that has worked.
  ///
  /// @throws IOException that names the server and the cause
  public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
    if (isDirect(request.uri())) {
      return send(request, Optional.empty());
    }
    boolean direct = prefersDirect;
    try {
      return direct ? send(request, Optional.empty()) : throughProxy(request);
    } catch (IOException first) {
      if (!request.method().equals("GET")) {
        throw first;
      }
      try {
        HttpResponse<byte[]> response =
            direct ? throughProxy(request) : send(request, Optional.empty());
        prefersDirect = !direct;
        return response;
      } catch (IOException second) {
        throw new IOException(first.getMessage() + "; " + second.getMessage(), second);
      }
    }
  }

  private boolean isDirect(URI url) {
    try {
      return proxies.to(url).isEmpty();
    } catch (IOException reportedIfItMatters) {
      return false;
    }
  }

  private HttpResponse<byte[]> throughProxy(HttpRequest request)
      throws IOException, InterruptedException {
    OutgoingProxy proxy = proxies.to(request.uri()).orElseThrow();
    HttpRequest.Builder proxied = HttpRequest.newBuilder(request, (name, value) -> true);
    proxy.authorization().ifPresent(who -> proxied.header("Proxy-Authorization", who.reveal()));
    String way = "through the outgoing proxy " + proxy.address() + ", ";
    HttpResponse<byte[]> response;
    try {
      response = send(proxied.build(), Optional.of(proxy));
    } catch (IOException e) {
      throw new IOException(way + e.getMessage(), e);
    }
    int status = response.statusCode();
    // Without a tunnel, the proxy's own errors look like the server's.
    boolean isPlainGet = request.uri().getScheme().equals("http") && request.method().equals("GET");
    if (status == 407 || (isPlainGet && (status == 403 || status >= 500))) {
      throw new IOException(way + "the response is " + status);
    }
    return response;
  }

  private HttpResponse<byte[]> send(HttpRequest request, Optional<OutgoingProxy> proxy)
      throws IOException, InterruptedException {
    ForeignClient client = client(proxy);
    String server = request.uri().getRawAuthority();
    try {
      return client.start(request, BodyHandlers.ofByteArray(), MAX_BYTES).await(link.timeout());
    } catch (ForeignClient.Late e) {
      throw new IOException(
          server + " did not respond within " + link.timeout().toMillis() + " ms", e);
    } catch (ConnectException e) {
      throw new IOException("cannot connect to " + server, e);
    } catch (IOException e) {
      throw new IOException(
          "a request to " + server + " failed: " + Throwables.getRootCause(e).getMessage(), e);
    }
  }

  /// The body of a response that must have this status.
  public static JsonNode json(HttpResponse<byte[]> response, int status) throws IOException {
    String where = response.uri().getRawAuthority() + response.uri().getRawPath();
    if (response.statusCode() != status) {
      throw new IOException(where + " responds with " + response.statusCode());
    }
    try {
      return Json.MAPPER.readTree(response.body());
    } catch (JacksonException quotesTheBody) {
      throw new IOException(where + " does not respond with JSON");
    }
  }

  /// Made late, so that a missing file of authorities stops only this provider.
  private synchronized ForeignClient client(Optional<OutgoingProxy> proxy) throws IOException {
    ForeignClient client = clients.get(proxy);
    if (client == null) {
      Optional<InetSocketAddress> address =
          proxy
              .map(OutgoingProxy::address)
              .map(at -> InetSocketAddress.createUnresolved(at.getHost(), at.getPort()));
      client = new ForeignClient(link.tls(), address);
      clients.put(proxy, client);
    }
    return client;
  }
}
