package org.martlet.common.fragment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyReferences.Answer;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.CodedBody;

class ReferenceLinesTest {
  private final Random random = new Random(1);
  private final Instant now = Instant.ofEpochSecond(1_700_000_000);
  private final ObjectHash hash = new ObjectHash(-1, 2);
  private final CodedBody body =
      new CodedBody(
          BodyId.create(now, random), 1, 2, new Scheme(2, 1), 9, 7, List.of(1, 2, 3), now);

  @Test
  void messagesComeBackWholeAndDamagedOnesRaiseNothingElseThanARefusal() {
    fuzz(
        List.of(new Question(hash, body, 3)),
        ReferenceLines::encodeQuestions,
        ReferenceLines::decodeQuestions);
    fuzz(
        List.of(new Note(5, hash, body)), ReferenceLines::encodeNotes, ReferenceLines::decodeNotes);
    fuzz(
        new Answer(List.of(Verdict.values()), now, Duration.ofSeconds(7)),
        ReferenceLines::encodeAnswer,
        bytes -> ReferenceLines.decodeAnswer(bytes, Verdict.values().length));
  }

  @Test
  void anAnswerHasOneVerdictForEachQuestion() {
    byte[] one =
        ReferenceLines.encodeAnswer(new Answer(List.of(Verdict.DENIED), now, Duration.ZERO));
    assertThatThrownBy(() -> ReferenceLines.decodeAnswer(one, 0)).hasMessageContaining("lines");
    assertThatThrownBy(() -> ReferenceLines.decodeAnswer(one, 2)).hasMessageContaining("lines");
  }

  private <T> void fuzz(T message, Function<T, byte[]> encode, Function<byte[], T> decode) {
    byte[] whole = encode.apply(message);
    assertThat(decode.apply(whole)).isEqualTo(message);
    for (int round = 0; round < 1000; round++) {
      byte[] bytes =
          Arrays.copyOf(whole, round % 4 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(140);
      try {
        T other = decode.apply(bytes);
        assertThat(decode.apply(encode.apply(other))).isEqualTo(other);
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal.getMessage()).isNotBlank();
      }
    }
  }
}
