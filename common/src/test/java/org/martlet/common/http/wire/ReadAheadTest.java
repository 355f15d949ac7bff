package org.martlet.common.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.martlet.common.http.Chunk;

class ReadAheadTest {
  @Example
  void keepsOnlyOneChunkOfThoseThatAreOnTheHeap() throws BadMessage {
    ReadAhead ahead = new ReadAhead();
    ahead.fill(() -> Chunk.of(new byte[BodyDecoder.GATHERED]));

    assertThat(ahead.poll()).isNotNull();
    assertThat(ahead.poll()).isNull();
  }

  /// @param steps an odd number of chunks arrives; at an even number, the consumer takes one
  @Property
  void keepsAtMostTwoBatchesInOrderAndTellsWhenThereIsRoomAgain(
      @ForAll List<@IntRange(max = 12) Integer> steps) throws BadMessage {
    ReadAhead ahead = new ReadAhead();
    Queue<Chunk> input = new ArrayDeque<>();
    Queue<Chunk> unread = new ArrayDeque<>();
    for (int step : steps) {
      if (step % 2 == 0) {
        boolean hadRoom = ahead.hasRoom();
        Chunk chunk = ahead.poll();
        if (chunk != null) {
          assertThat(chunk).isSameAs(unread.remove());
          assertThat(ahead.hasNewRoom()).isEqualTo(!hadRoom && ahead.hasRoom());
        }
      } else {
        for (int i = 0; i < step; i++) {
          Chunk chunk = Chunk.of(new byte[BodyDecoder.GATHERED + 1]);
          input.add(chunk);
          unread.add(chunk);
        }
        boolean hadRoom = ahead.hasRoom();
        int before = input.size();
        ahead.fill(input::poll);
        assertThat(before - input.size())
            .isEqualTo(hadRoom ? Math.min(before, ReadAhead.MOST_IN_A_BATCH) : 0);
        assertThat(ahead.hasRoom()).isFalse();
      }
      assertThat(unread.size() - input.size()).isLessThan(2 * ReadAhead.MOST_IN_A_BATCH);
      assertThat(ahead.hasRoom() || !ahead.isEmpty()).isTrue();
    }
  }
}
