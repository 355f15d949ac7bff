package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;

class SharedMemoryTest {
  private static final Payer USER = Payer.of("test:tester", "AUTH_test");

  private final SharedMemory memory = new SharedMemory(200);
  private final SharedMemory.Part part = memory.part(USER);

  @BeforeEach
  void takeMost() {
    assertThat(part.resize(90)).isTrue();
    assertThat(memory.part(USER).resize(20)).isFalse();
  }

  private void assertAllIsFree() {
    SharedMemory.Part other = memory.part(USER);
    assertThat(other.resize(100)).isTrue();
    other.close();
  }

  @Test
  void aReaderMayHaveLessOrMoreLater() {
    assertThat(part.resize(101)).isFalse();
    assertThat(part.resize(100)).isTrue();
    assertThat(part.resize(50)).isTrue();
    assertThat(memory.part(USER).resize(50)).isTrue();
  }

  /// Takes all that a payer can get, and returns how much that was.
  private int greedy(String user, String account) {
    int taken = 0;
    while (memory.part(Payer.of(user, account)).take(1)) {
      taken++;
    }
    return taken;
  }

  @Test
  void aGreedyUserLeavesRoomForItsOwnTenantAndForOthers() {
    part.close();
    assertThat(greedy("test:tester3", "AUTH_test")).isEqualTo(100);
    assertThat(greedy("test:tester3", "AUTH_other")).isZero();
    assertThat(greedy("test:tester", "AUTH_test")).isEqualTo(25);
    assertThat(greedy("test2:tester2", "AUTH_test")).isEqualTo(37);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void allUsersOfATenantOrAllAnonymousSendersLeaveAThird(boolean isAnonymous) {
    part.close();
    for (int i = 0; i < 100; i++) {
      greedy(isAnonymous ? "" : "test:user" + i, "AUTH_" + i);
    }
    assertThat(memory.left()).isBetween(66L, 68L);
    assertThat(greedy("test2:tester2", "AUTH_0")).isGreaterThanOrEqualTo(33);
  }

  @Test
  void theEndOfABodyGivesItsMemoryBack() {
    Body body = part.during(Body.of(new byte[3]));
    assertThat(body.next().join().size()).isEqualTo(3);
    assertThat(memory.part(USER).resize(20)).isFalse();
    assertThat(body.next().join().size()).isZero();
    assertAllIsFree();
  }

  @Test
  void whoGivesUpGivesItBackOnce() {
    Body body = part.during(Body.of(new byte[3]));
    body.close();
    body.close();
    assertAllIsFree();
    assertThat(memory.part(USER).resize(101)).isFalse();
  }

  @Test
  void aBodyThatBreaksOffGivesItBack() {
    HttpFault fault = new HttpFault(HttpFault.Kind.CLOSED, "gone");
    Body body =
        part.during(Bodies.pulling(3, () -> CompletableFuture.failedFuture(fault), () -> {}));
    assertThatThrownBy(() -> body.next().join()).hasCause(fault);
    assertAllIsFree();
  }

  @Test
  void whatIsListedAfterTheEndTakesNothing() {
    part.close();
    assertThat(part.resize(90)).isTrue();
    assertAllIsFree();
  }

  @Test
  void poolsTogetherTakeNoMoreThanTheMemoryTheyAreIn() {
    part.close();
    int taken = 0;
    for (int tenant = 0; tenant < 20; tenant++) {
      SharedMemory.Part greedy = memory.pool(200).part(Payer.of(tenant + ":user", "a"));
      while (greedy.take(1)) {
        taken++;
      }
    }
    assertThat(taken).isBetween(190, 200);
  }

  @Test
  void aRefusalByTheWholeTakesNothingFromThePool() {
    SharedMemory pool = memory.pool(100);
    try (SharedMemory.Part inPool = pool.part(USER)) {
      assertThat(inPool.take(11)).isFalse();
      assertThat(inPool.take(10)).isTrue();
      assertThat(pool.left()).isEqualTo(90);
    }
    assertThat(memory.left()).isEqualTo(110);
  }

  @ParameterizedTest
  @ValueSource(ints = {160, 256, 320, 384})
  void theLargestRequestFitsAnIdleProxy(int heapMiB) {
    SharedMemory heap = SharedMemory.ofHeap((long) heapMiB << 20);
    assertThat(heap.left()).isLessThan((long) heapMiB << 19);
    assertThat(heap.part(USER).take(37 << 20)).isTrue();
  }
}
