package org.martlet.common.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.martlet.common.recon.ReplicationReport;
import tools.jackson.core.JacksonException;

final class LenientTest {
  private record Part(int small, boolean flag, Object any) {}

  private record Message(
      String text,
      @Nullable String reason,
      long count,
      @Nullable Long etaSeconds,
      double decimal,
      @Nullable Instant moment,
      Instant since,
      List<Part> parts,
      @Nullable List<Integer> votes,
      SortedMap<Integer, Long> bodies,
      Part part) {}

  private static final Part NO_PART = new Part(0, false, "");

  private static Message read(String json) {
    return Lenient.read(json.replace('\'', '"').getBytes(UTF_8), Message.class);
  }

  @Test
  void whatIsOddIsAsIfItWereNotKnown() {
    Message nothing =
        new Message(
            "", null, 0, null, 0, null, Instant.EPOCH, List.of(), null, new TreeMap<>(), NO_PART);

    assertThat(read("{}")).isEqualTo(nothing).isEqualTo(Lenient.nothing(Message.class));
    assertThat(
            read(
                """
                {'text': {'a': 1}, 'reason': '', 'count': -5, 'eta_seconds': 1e300, 'decimal': 'NaN',
                 'moment': 'yesterday', 'since': '+999999999-01-01T00:00:00Z', 'parts': 'none',
                 'votes': null, 'bodies': {'x': 1}, 'part': [1]}
                """))
        .isEqualTo(nothing);
    assertThat(read("{'parts': [5, null]}").parts()).containsExactly(NO_PART, NO_PART);
  }

  /// A server that tells nothing of votes is old, and votes; one that tells nonsense does not.
  @Test
  void anOddListIsThereAndEmpty() {
    assertThat(read("{'votes': 7}").votes()).isEmpty();
  }

  @Test
  void longTextsAndListsAreCutShort() {
    Message message =
        read("{'text': '%s', 'votes': [%s1]}".formatted("x".repeat(5_000), "1,".repeat(20_000)));

    assertThat(message.text()).hasSize(501);
    assertThat(message.votes()).hasSize(10_000);
  }

  @Test
  void whatIsNoObjectWithinTheBoundsIsRefused() {
    String deep = "{'a': " + "[".repeat(20) + "]".repeat(20) + "}";
    for (String json :
        List.of("", "[1]", "<html>", deep, "{'text': '" + "x".repeat(70_000) + "'}")) {
      assertThatThrownBy(() -> read(json)).isInstanceOf(JacksonException.class);
    }
  }

  @Test
  void anyValueInAnyPlaceOfAReportGivesAReport() {
    List<String> values =
        List.of(
            "null",
            "[]",
            "{}",
            "1e999",
            "-1",
            "99999999999999999999",
            "0.5",
            "true",
            "\"x\"",
            "\"7\"",
            "[[1]]");
    String sound = Golden.text("recon-replication");
    Matcher scalars = Pattern.compile("(?<=\":)(\"[^\"]*\"|[^,{}\\[\"]+|\\[])").matcher(sound);
    assertThat(scalars.results().toList())
        .hasSizeGreaterThan(50)
        .allSatisfy(
            place -> {
              for (String value : values) {
                String json =
                    sound.substring(0, place.start()) + value + sound.substring(place.end());
                assertThat(Lenient.read(json.getBytes(UTF_8), ReplicationReport.class).holdings())
                    .hasSize(1);
              }
            });
  }
}
