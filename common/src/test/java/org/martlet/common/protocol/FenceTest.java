package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

class FenceTest {
  private static final Fence FIRST = Fence.parse("6,2,4");

  @Test
  void itExcludesWhatItsWriteWouldReplaceUnseen() {
    assertThat(excluded(FIRST)).containsExactly(3, 5);
    assertThat(excluded(Fence.NONE)).isEmpty();
  }

  @Test
  void theNextOneKeepsOutWhatTheFirstHasExcluded() {
    assertThat(excluded(FIRST.next(at(8), List.of(at(5))))).containsExactly(3, 4, 5, 6, 7);
    assertThat(excluded(FIRST.next(at(8), List.of(at(4), at(6))))).containsExactly(5, 7);
    assertThat(excluded(FIRST.next(at(8), List.of(at(6))))).containsExactly(7);
  }

  @Property
  void anyTextIsReadOrRefused(
      @ForAll @Chars({'0', '1', '9', ',', '.', '_', '-'}) @StringLength(max = 8) String text) {
    Headers headers = CommandCodec.encode(DeviceCommand.Claim.storing(FIRST).at(at(6)));
    headers.set(BackendHeaders.FENCE, text);
    try {
      DeviceChange read = CommandCodec.decode("POST", headers);
      assertThat(CommandCodec.decode("POST", CommandCodec.encode(read))).isEqualTo(read);
    } catch (Refused refused) {
      assertThat(refused.status()).isEqualTo(400);
    }
  }

  private static IntStream excluded(Fence fence) {
    return IntStream.range(0, 10).filter(second -> fence.excludes(at(second)));
  }

  private static Timestamp at(int second) {
    return Timestamp.ofTicks(second * Timestamp.TICKS_PER_SECOND);
  }
}
