package org.martlet.cli.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.martlet.cli.declare.Xml;
import org.martlet.cli.user.ProxyClient;
import org.martlet.cli.user.S3Signature;
import org.martlet.common.http.client.ForeignClient;
import org.martlet.common.runtime.Failures;
import org.martlet.proxyserver.auth.operator.AccountKeys;

/// A new bucket, which is removed with its objects at the end, also after Ctrl-C.
///
/// - Threads: any; blocks. Closing waits for the requests that are under way.
final class ScratchBucket implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration ANSWER = Duration.ofSeconds(60);
  private static final int MAX_BYTES = 64 << 20;
  private static final int REMOVERS = 32;

  private final String name = "martlet-bench-" + UUID.randomUUID().toString().substring(24);
  private final URI proxy;
  private final ForeignClient client;
  private final S3Signature signature;
  private final Set<String> written = ConcurrentHashMap.newKeySet();
  private final ReentrantReadWriteLock use = new ReentrantReadWriteLock(true);
  private boolean isClosed;

  ScratchBucket(ProxyClient proxy, AccountKeys.Lent key) {
    this.proxy = proxy.address().url();
    this.client = new ForeignClient(proxy.address().trust(), CONNECT);
    this.signature =
        new S3Signature(key.accessKeyId(), key.secretAccessKey(), proxy.host(), Instant.now());
  }

  String name() {
    return name;
  }

  void create() throws IOException {
    unlessClosed("PUT", "", new byte[0]);
  }

  void put(String object, byte[] body) throws IOException {
    // A write that fails may still be stored.
    written.add(object);
    unlessClosed("PUT", "/" + object, body);
  }

  void get(String object) throws IOException {
    unlessClosed("GET", "/" + object, new byte[0]);
  }

  private void unlessClosed(String method, String path, byte[] body) throws IOException {
    use.readLock().lock();
    try {
      if (isClosed) {
        throw new IOException("the command was stopped");
      }
      send(method, path, body);
    } finally {
      use.readLock().unlock();
    }
  }

  private void send(String method, String path, byte[] body) throws IOException {
    String target = "/" + name + path;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(proxy + target))
            .method(method, BodyPublishers.ofByteArray(body));
    signature.of(method, target).forEach(request::header);
    HttpResponse<String> answer;
    try {
      answer = client.start(request.build(), ScratchBucket::onlyErrors, MAX_BYTES).await(ANSWER);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the command was interrupted", e);
    }
    int status = answer.statusCode();
    if (status / 100 != 2 && !(status == 404 && method.equals("DELETE"))) {
      throw new IOException(
          "a %s got %d %s".formatted(method, status, Xml.text(answer.body(), "Message")).strip());
    }
  }

  private static HttpResponse.BodySubscriber<String> onlyErrors(HttpResponse.ResponseInfo head) {
    return head.statusCode() / 100 == 2
        ? HttpResponse.BodySubscribers.replacing("")
        : HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8);
  }

  /// A second call waits for the first, and does nothing.
  @Override
  public void close() throws IOException {
    use.writeLock().lock();
    try (client) {
      if (!isClosed) {
        isClosed = true;
        remove();
      }
    } catch (IOException e) {
      throw new IOException(
          "the bucket " + name + " may be left; remove it with any client: " + Failures.reason(e),
          e);
    } finally {
      use.writeLock().unlock();
    }
  }

  private void remove() throws IOException {
    List<String> objects = List.copyOf(written);
    Clients.run(
        REMOVERS,
        first -> {
          for (int i = first; i < objects.size(); i += REMOVERS) {
            send("DELETE", "/" + objects.get(i), new byte[0]);
          }
        });
    send("DELETE", "", new byte[0]);
  }
}
