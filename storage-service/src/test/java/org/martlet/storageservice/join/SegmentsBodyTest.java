package org.martlet.storageservice.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;

@Timeout(20)
class SegmentsBodyTest {
  private static final int PIECE = 64 << 10;
  private static final byte[] ZEROS = new byte[PIECE];

  /// A body whose bytes take no memory.
  private static Body zeros(long length, Runnable closed) {
    AtomicLong left = new AtomicLong(length);
    return Bodies.pulling(
        length,
        () -> {
          int size = (int) Math.min(PIECE, left.get());
          left.addAndGet(-size);
          return Body.of(Chunk.of(ZEROS, 0, size)).next();
        },
        closed);
  }

  private static SegmentsBody.Source source(SegmentsBody.Part... parts) {
    Queue<SegmentsBody.Part> left = new ConcurrentLinkedQueue<>(List.of(parts));
    return () -> Optional.ofNullable(left.poll());
  }

  private static long read(Body body, long atMost) {
    long bytes = 0;
    while (bytes < atMost) {
      Chunk chunk = body.next().join();
      if (chunk.size() == 0) {
        return bytes;
      }
      bytes += chunk.size();
      chunk.release();
    }
    return bytes;
  }

  @Test
  void theNextIsOpenedShortlyBeforeTheCurrentEnds() throws Exception {
    long first = 3 * SegmentsBody.AHEAD_BYTES;
    CountDownLatch opened = new CountDownLatch(1);
    Body body =
        SegmentsBody.open(
            first + 5,
            source(
                from -> zeros(first, () -> {}),
                from -> {
                  opened.countDown();
                  return zeros(5, () -> {});
                }));

    read(body, first - SegmentsBody.AHEAD_BYTES - PIECE);
    assertThat(opened.getCount()).isEqualTo(1);
    read(body, PIECE);
    opened.await();
    assertThat(read(body, Long.MAX_VALUE)).isEqualTo(SegmentsBody.AHEAD_BYTES + 5);
  }

  @Test
  void ofManySmallOnesOnlyAFewAreOpenAtOnce() throws Exception {
    AtomicInteger open = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    SegmentsBody.Part part =
        from -> {
          most.accumulateAndGet(open.incrementAndGet(), Math::max);
          AtomicLong left = new AtomicLong(2);
          return Bodies.pulling(
              1,
              () -> {
                if (left.decrementAndGet() == 0) {
                  open.decrementAndGet();
                  return Body.of(Chunk.END).next();
                }
                return Body.of(new byte[1]).next();
              },
              () -> {});
        };
    AtomicInteger given = new AtomicInteger();
    Body body =
        SegmentsBody.open(
            10_000, () -> given.getAndIncrement() < 10_000 ? Optional.of(part) : Optional.empty());

    assertThat(read(body, Long.MAX_VALUE)).isEqualTo(10_000);
    assertThat(most.get()).isLessThanOrEqualTo(SegmentsBody.AHEAD + 2);
  }

  @Test
  void oneThatWasGivenUpWhileItWaitedGoesOnByAnother() throws Exception {
    List<Long> opened = new CopyOnWriteArrayList<>();
    Body body =
        SegmentsBody.open(
            3 + 2 * PIECE,
            source(
                from -> zeros(3, () -> {}),
                from -> {
                  opened.add(from);
                  return from == 0 ? broken(2 * PIECE) : zeros(2 * PIECE - from, () -> {});
                }));
    assertThat(read(body, Long.MAX_VALUE)).isEqualTo(3 + 2 * PIECE);
    assertThat(opened).containsExactly(0L, (long) PIECE);
  }

  /// Breaks off after a piece.
  private static Body broken(long length) {
    Body beginning = Body.of(Chunk.of(ZEROS));
    AtomicInteger pulls = new AtomicInteger();
    return Bodies.pulling(
        length,
        () ->
            pulls.getAndIncrement() == 0
                ? beginning.next()
                : CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CLOSED, "given up")),
        () -> {});
  }

  @Test
  void whatCannotBeOpenedFailsAfterWhatCameBefore() throws Exception {
    Body body =
        SegmentsBody.open(
            8,
            source(
                from -> zeros(3, () -> {}),
                from -> {
                  throw new HttpFault(HttpFault.Kind.CLOSED, "gone");
                }));
    assertThat(read(body, 3)).isEqualTo(3);
    assertThatThrownBy(() -> read(body, 1)).hasCauseInstanceOf(HttpFault.class);
  }

  @Test
  void whatWasReadIsNotOpenedAgainWhereTheNextCannotBeOpened() throws Exception {
    List<Long> opened = new CopyOnWriteArrayList<>();
    CompletableFuture<Chunk> end = new CompletableFuture<>();
    Body body =
        SegmentsBody.open(
            9,
            source(
                from -> zeros(3, () -> {}),
                from -> {
                  opened.add(from);
                  return Bodies.pulling(3, () -> end, () -> {});
                },
                from -> {
                  throw new HttpFault(HttpFault.Kind.CLOSED, "gone");
                }));
    read(body, 3);
    CompletableFuture<Chunk> next = body.next();
    end.complete(Chunk.END);
    assertThatThrownBy(next::join).hasMessageContaining("gone");
    assertThat(opened).containsExactly(0L);
  }

  @Test
  void aPartThatBreaksOffGoesOnAlsoIfItIsTheFirst() throws Exception {
    Body body =
        SegmentsBody.open(
            10, source(failingOnce(HttpFault.Kind.CLOSED), failingOnce(HttpFault.Kind.CLOSED)));

    assertThat(read(body, Long.MAX_VALUE)).isEqualTo(10);
  }

  @Test
  void aPartWithAWrongChecksumIsNotCompletedByAnotherRead() throws Exception {
    Body body =
        SegmentsBody.open(
            8, source(from -> zeros(3, () -> {}), failingOnce(HttpFault.Kind.PROTOCOL)));

    assertThatThrownBy(() -> read(body, 8)).hasCauseInstanceOf(HttpFault.class);
  }

  /// Five bytes, of which the first read gives three.
  private static SegmentsBody.Part failingOnce(HttpFault.Kind kind) {
    Queue<CompletableFuture<Chunk>> first =
        new ConcurrentLinkedQueue<>(
            List.of(
                CompletableFuture.completedFuture(Chunk.of(ZEROS, 0, 3)),
                CompletableFuture.failedFuture(new HttpFault(kind, "of the test"))));
    return from ->
        from == 0 ? Bodies.pulling(5, first::remove, () -> {}) : zeros(5 - from, () -> {});
  }

  @Test
  void whoGivesUpClosesAlsoWhatIsOpenAlready() throws Exception {
    CountDownLatch closed = new CountDownLatch(2);
    CountDownLatch opened = new CountDownLatch(1);
    Body body =
        SegmentsBody.open(
            2 * PIECE + 1,
            source(
                from -> zeros(2 * PIECE, closed::countDown),
                from -> {
                  opened.countDown();
                  return zeros(1, closed::countDown);
                }));
    read(body, PIECE);
    opened.await();
    body.close();
    closed.await();
    assertThat(closed.getCount()).isZero();
  }
}
