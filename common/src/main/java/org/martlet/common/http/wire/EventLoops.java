package org.martlet.common.http.wire;

import com.google.common.collect.Iterables;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The threads and the buffers of all servers and clients of one process.
///
/// - Threads: a few event loops (epoll on Linux, otherwise NIO), which nothing may block, and
///   those of [NameLookups].
/// - Buffers: direct memory in pools ([NetworkBuffers]); an eighth of the heap for the heads of
///   requests.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
public final class EventLoops implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventLoops.class);

  private final EventLoopGroup group;
  private final EventLoopGroup uploads;
  private final boolean epoll;
  private final NetworkBuffers buffers;
  private final HeadBudget heads;

  @SuppressWarnings("ThreadLocalUsage") // a process has one of these objects
  private final ThreadLocal<@Nullable Thread> origin =
      new InheritableThreadLocal<@Nullable Thread>();

  private final NameLookups lookups;

  private EventLoops(int threads, boolean epoll, NetworkBuffers buffers, HeadBudget heads) {
    this(threads, epoll, buffers, heads, name -> List.of(InetAddress.getAllByName(name)));
  }

  EventLoops(
      int threads,
      boolean epoll,
      NetworkBuffers buffers,
      HeadBudget heads,
      NameLookups.Resolver resolver) {
    this.lookups = new NameLookups(resolver);
    IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    ThreadFactory named = new DefaultThreadFactory("http", true);
    ThreadFactory origins = loop -> named.newThread(() -> runAsOrigin(loop));
    this.group = new MultiThreadIoEventLoopGroup(threads, origins, io);
    this.uploads =
        new MultiThreadIoEventLoopGroup(
            Math.max(1, threads / 2), new DefaultThreadFactory("http-upload", true), io);
    this.epoll = epoll;
    this.buffers = buffers;
    this.heads = heads;
  }

  private void runAsOrigin(Runnable loop) {
    origin.set(Thread.currentThread());
    loop.run();
  }

  /// One loop per core, at least two.
  public static EventLoops start() {
    return start(Math.max(2, Runtime.getRuntime().availableProcessors()));
  }

  public static EventLoops start(int threads) {
    boolean epoll = Epoll.isAvailable();
    if (!epoll) {
      LOG.warn(
          "epoll is not available here, so NIO is used: {}",
          String.valueOf(Epoll.unavailabilityCause()));
    }
    HeadBudget heads = HeadBudget.ofHeap(Runtime.getRuntime().maxMemory());
    return new EventLoops(threads, epoll, NetworkBuffers.pooled(threads), heads);
  }

  /// @param pools provides the buffers
  public static EventLoops start(
      int threads, boolean epoll, ByteBufAllocator pools, HeadBudget heads) {
    return new EventLoops(threads, epoll, new NetworkBuffers(pools), heads);
  }

  /// Whether the loops use epoll.
  public boolean usesEpoll() {
    return epoll;
  }

  /// Adds metrics of the buffers.
  public void measure(MeterRegistry registry) {
    Gauge.builder("martlet.http.buffers", buffers, NetworkBuffers::takenBytes)
        .description("bytes of direct memory that the buffer pools have allocated")
        .baseUnit("bytes")
        .register(registry);
  }

  /// How many loops [#group] has.
  public int count() {
    return Iterables.size(group);
  }

  public EventLoopGroup group() {
    return group;
  }

  /// For connections that pass uploads on. Each byte leaves once for every replica, and short
  /// requests would wait behind that on a shared loop. A loop's thread starts with its first use.
  public EventLoopGroup uploads() {
    return uploads;
  }

  public ByteBufAllocator allocator() {
    return buffers;
  }

  public HeadBudget heads() {
    return heads;
  }

  public NameLookups lookups() {
    return lookups;
  }

  public Class<? extends ServerSocketChannel> serverChannel() {
    return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  public Class<? extends SocketChannel> clientChannel() {
    return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /// The loop of [#group] that runs the caller, or has started the caller's virtual thread for a
  /// request; null on other threads. A body that is passed on within one loop needs no change of
  /// threads, and stays in one processor's cache.
  public @Nullable EventLoop origin() {
    Thread thread = Thread.currentThread().isVirtual() ? origin.get() : Thread.currentThread();
    for (EventExecutor loop : group) {
      if (thread != null && loop.inEventLoop(thread)) {
        return (EventLoop) loop;
      }
    }
    return null;
  }

  /// Returns when all loops have handled the connections and input that arrived before: each loop
  /// does this before it runs scheduled tasks.
  public void catchUp() {
    List<Future<?>> passes = new ArrayList<>();
    for (EventExecutor loop : group) {
      passes.add(loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS));
    }
    passes.forEach(Future::awaitUninterruptibly);
  }

  /// Stops the threads, and closes everything that is still open. Close servers and clients before.
  @Override
  public void close() {
    lookups.close();
    for (EventLoopGroup loops : List.of(uploads, group)) {
      loops
          .shutdownGracefully(0, 2, TimeUnit.SECONDS)
          .awaitUninterruptibly(Duration.ofSeconds(5).toMillis());
    }
  }
}
