package org.martlet.common.roots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.model.Digest;
import org.martlet.common.protocol.Refused;

class RootsPageTest {
  private static final SortedMap<Integer, Digest> HELD =
      new TreeMap<>(Map.of(1, new Digest(1, 2), 5, new Digest(3, 4)));

  private static RootQuestion question(String device, Integer... partitions) {
    return new RootQuestion(device, RootQuestion.Kind.RECORDS, 0, 20, List.of(partitions));
  }

  private static CompletableFuture<Roots> roots(RootQuestion asked) {
    return switch (asked.device()) {
      case "hung" -> new CompletableFuture<>();
      case "failing" -> CompletableFuture.failedFuture(new IOException("no disk"));
      case "missing" -> throw new Refused(507, "not here");
      case "large" -> CompletableFuture.completedFuture(many(Roots.MAX_DIGESTS));
      case "too large" -> CompletableFuture.completedFuture(many(Roots.MAX_DIGESTS + 1));
      default -> CompletableFuture.completedFuture(asked.answerFrom(HELD));
    };
  }

  private static Roots many(int count) {
    SortedMap<Integer, Digest> all = new TreeMap<>();
    IntStream.range(0, count).forEach(partition -> all.put(partition, new Digest(1, 1)));
    return new Roots.OfRecords(all);
  }

  private static Response send(byte[] request) {
    return new RootsPage(
            RootsPageTest::roots, name -> !name.equals("old"), null, Duration.ofMillis(1))
        .answer(request)
        .join();
  }

  private static byte[] request(List<RootQuestion> questions) {
    return Json.bytes(new RootRequests.Questions(questions));
  }

  private static byte[] response(List<RootQuestion> questions) {
    return Bodies.readAll(send(request(questions)).body(), 8 << 20).join();
  }

  @Test
  void theMessagesKeepTheirBytes() {
    List<RootQuestion> questions = List.of(question("d1", 1, 2));

    assertThat(request(questions))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(
            "{\"questions\":[{\"device\":\"d1\",\"kind\":\"RECORDS\",\"policy\":0,\"part_power\":20,\"partitions\":[1,2]}]}");
    assertThat(response(questions))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(
            "{\"answers\":[{\"to\":0,\"roots\":\"TURHAQAAAAEAAAABAAAAAAAAAAEAAAAAAAAAAg==\"}]}");
  }

  @Test
  void aDeviceThatCannotAnswerIsLeftOutAndIsNeverTakenForEmpty() {
    List<RootQuestion> questions =
        Stream.of("hung", "failing", "missing", "old", "too large", "d1")
            .map(RootsPageTest::question)
            .toList();

    assertThat(RootRequests.read(questions, response(questions)))
        .isEqualTo(Map.of(question("d1"), new Roots.OfRecords(HELD)));
  }

  @Test
  void aResponseLeavesOutWhatPassesItsLimit() {
    byte[] response = response(Collections.nCopies(5, question("large")));

    assertThat(Json.read(response, RootRequests.Answers.class).answers()).hasSize(3);
  }

  @Test
  void anAnswerToAnotherQuestionIsRefused() {
    byte[] response = response(List.of(question("d1")));

    assertThatThrownBy(() -> RootRequests.read(List.of(question("d1", 1)), response))
        .hasMessageContaining("partition 5");
    assertThatThrownBy(() -> RootRequests.read(List.of(), response))
        .hasMessageContaining("no question");
  }

  @Test
  void damagedMessagesAreRefusedOrUnderstood() {
    List<RootQuestion> questions = List.of(question("d1", 1, 5), question("d2"));
    byte[] request = request(questions);
    byte[] response = response(questions);
    Random random = new Random(1);
    for (int round = 0; round < 1000; round++) {
      assertThat(send(damaged(request, random)).status()).isIn(200, 400);
      try {
        assertThat(RootRequests.read(questions, damaged(response, random))).hasSizeLessThan(3);
      } catch (IllegalArgumentException refused) {
        assertThat(refused.getMessage()).isNotBlank();
      }
    }
    for (String odd : List.of("", "[]", "{\"questions\":[null]}", "{\"questions\":null}")) {
      assertThat(send(odd.getBytes(StandardCharsets.UTF_8)).status()).as(odd).isEqualTo(400);
    }
  }

  private static byte[] damaged(byte[] message, Random random) {
    byte[] copy = message.clone();
    copy[random.nextInt(copy.length)] = (byte) "0159-,\"[]{}nA ".charAt(random.nextInt(14));
    return random.nextInt(10) == 0 ? Arrays.copyOf(copy, random.nextInt(copy.length)) : copy;
  }
}
