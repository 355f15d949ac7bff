package org.martlet.common.http.wire;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.martlet.common.runtime.FatalErrors;

/// Looks up host names, which blocks, on threads of its own.
///
/// A name server may take seconds for the name of a machine that is gone. So all callers that want
/// the same name share one lookup, and that name occupies one thread only. It may also lose the
/// question about a healthy machine, so a caller that cannot wait gets the name's last address.
///
/// - Bounds: [#THREADS] names at a time, [#MAX_WAITING] more in a queue, [#MAX_KNOWN] known ones.
/// - Threads: any.
public final class NameLookups implements AutoCloseable {
  private static final int THREADS = 64;
  private static final int MAX_WAITING = 1024;
  private static final int MAX_KNOWN = 10_000;

  /// Blocks until it knows the addresses of a name.
  interface Resolver {
    List<InetAddress> resolve(String name) throws UnknownHostException;
  }

  private final Resolver resolver;
  private final Map<String, CompletableFuture<List<InetAddress>>> running =
      new ConcurrentHashMap<>();
  private final Cache<String, List<InetAddress>> known =
      CacheBuilder.newBuilder().maximumSize(MAX_KNOWN).build();
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MAX_WAITING),
          new DefaultThreadFactory("http-lookup", true));

  NameLookups(Resolver resolver) {
    this.resolver = resolver;
    threads.allowCoreThreadTimeOut(true);
  }

  /// Fails with [UnknownHostException], or [RejectedExecutionException] if too many names wait.
  ///
  /// @param patience after this time, the last address will do, if there is one. If another server
  ///     has it by now, that one refuses requests for this name
  public CompletableFuture<List<InetAddress>> addresses(String name, Duration patience) {
    List<InetAddress> last = known.getIfPresent(name);
    if (last == null) {
      return lookUp(name);
    }
    CompletableFuture<List<InetAddress>> own = new CompletableFuture<>();
    answer(own, name, running.containsKey(name));
    return own.completeOnTimeout(last, patience.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// @param joinsEarlier whether the lookup began before the call. Its failure then proves nothing:
  ///     the machine may be back by now
  @SuppressWarnings("FutureReturnValueIgnored") // a failure is passed on
  private void answer(
      CompletableFuture<List<InetAddress>> caller, String name, boolean joinsEarlier) {
    lookUp(name)
        .whenComplete(
            (found, failure) -> {
              if (failure == null) {
                caller.complete(found);
              } else if (joinsEarlier && !caller.isDone()) {
                answer(caller, name, false);
              } else {
                caller.completeExceptionally(failure);
              }
            });
  }

  private CompletableFuture<List<InetAddress>> lookUp(String name) {
    CompletableFuture<List<InetAddress>> lookup = new CompletableFuture<>();
    CompletableFuture<List<InetAddress>> earlier = running.putIfAbsent(name, lookup);
    if (earlier != null) {
      return earlier;
    }
    try {
      threads.execute(() -> resolve(name, lookup));
    } catch (RejectedExecutionException e) {
      running.remove(name);
      lookup.completeExceptionally(e);
    }
    return lookup;
  }

  /// A caller that learns the result and asks again gets a new lookup.
  private void resolve(String name, CompletableFuture<List<InetAddress>> lookup) {
    List<InetAddress> address;
    try {
      address = resolver.resolve(name);
    } catch (UnknownHostException | RuntimeException | Error e) {
      running.remove(name);
      lookup.completeExceptionally(e);
      FatalErrors.passOn(e);
      return;
    }
    known.put(name, address);
    running.remove(name);
    lookup.complete(address);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
