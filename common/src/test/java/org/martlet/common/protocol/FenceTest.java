package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.model.Timestamp;
import tools.jackson.core.type.TypeReference;

class FenceTest {
  private static final Fence FIRST = Fence.parse("6,2,4");

  @Test
  void itExcludesWhatItsWriteWouldReplaceUnseen() {
    assertThat(excluded(FIRST)).containsExactly(1, 3, 5);
    assertThat(excluded(Fence.NONE)).isEmpty();
  }

  @Test
  void theNextOneKeepsOutWhatTheFirstHasExcluded() {
    assertThat(excluded(next(5))).containsExactly(1, 3, 4, 5, 6, 7);
    assertThat(excluded(next(1, 6))).containsExactly(1, 3, 4, 5, 7);
    assertThat(excluded(next(4, 6))).containsExactly(1, 2, 3, 5, 7);
    assertThat(excluded(next(6))).containsExactly(1, 2, 3, 4, 5, 7);
  }

  @Test
  void itRemembersTheLastClaimThatHasMissedAPrimary() {
    assertThat(next(6).mayHaveMissed(at(5))).isTrue();
    assertThat(next(6).mayHaveMissed(at(7))).isFalse();
    assertThat(FIRST.next(at(8), List.of(at(6)), false).mayHaveMissed(at(7))).isTrue();
  }

  @Test
  void itsStoredFieldsKeepTheirMeaning() {
    Map<String, String> ofAll =
        Json.MAPPER.readValue(Golden.text("fence-missed"), new TypeReference<>() {});
    assertThat(next(6).fields()).isEqualTo(ofAll);
    assertThat(Fence.in(ofAll::get)).contains(next(6));
    Fence stored = Fence.in(ofAll::get).orElseThrow();
    assertThat(excluded(stored).filter(second -> stored.mayHaveMissed(at(second))))
        .containsExactly(1, 2, 3, 4, 5);
    assertThat(Fence.in(Map.of("X-Backend-Fence", "6,2,4")::get).map(Fence::missedAt))
        .contains(at(6));
  }

  /// The fence after the first, of a claim that has heard all primaries.
  private static Fence next(int... found) {
    return FIRST.next(at(8), IntStream.of(found).mapToObj(FenceTest::at).toList(), true);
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
