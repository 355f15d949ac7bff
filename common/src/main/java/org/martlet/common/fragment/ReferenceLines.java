package org.martlet.common.fragment;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.fragment.BodyReferences.Answer;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.CodedBody;

/// The messages of [BodyReferences] on the wire: ASCII, one item per line, blanks between fields.
///
/// - Errors: decoding throws [IllegalArgumentException], with a message for the sender.
public final class ReferenceLines {
  /// No message is longer.
  public static final int MAX_BYTES = BodyReferences.MAX_BATCH * (CodedBody.MAX_TEXT + 64);

  private ReferenceLines() {}

  public static byte[] encodeQuestions(List<Question> questions) {
    return encode(
        questions.stream()
            .map(
                one ->
                    line(
                        one.body(),
                        one.recordPolicy(),
                        one.commitBy().toEpochMilli(),
                        one.primaries())));
  }

  public static List<Question> decodeQuestions(byte[] bytes) {
    return decode(
        bytes,
        4,
        f ->
            new Question(
                BodyName.parse(f[0]),
                Integer.parseInt(f[1]),
                Instant.ofEpochMilli(Long.parseLong(f[2])),
                Integer.parseInt(f[3])));
  }

  public static byte[] encodeNotes(List<Note> notes) {
    return encode(notes.stream().map(one -> line(one.sequence(), one.hash(), one.body().text())));
  }

  public static List<Note> decodeNotes(byte[] bytes) {
    return decode(
        bytes,
        3,
        f -> new Note(Long.parseLong(f[0]), ObjectHash.parse(f[1]), CodedBody.parse(f[2])));
  }

  public static byte[] encodeAnswer(Answer answer) {
    return encode(
        Stream.concat(
            Stream.of(line(answer.deviceSince().toEpochMilli(), answer.ringAge().toMillis())),
            answer.verdicts().stream().map(Verdict::name)));
  }

  /// @param questions how many were asked
  public static Answer decodeAnswer(byte[] bytes, int questions) {
    List<String> lines = lines(bytes, questions + 1);
    if (lines.size() <= questions) {
      throw new IllegalArgumentException(lines.size() + " lines for " + questions + " questions");
    }
    String[] device = fields(lines.getFirst(), 2);
    return new Answer(
        lines.stream().skip(1).map(Verdict::valueOf).toList(),
        Instant.ofEpochMilli(Long.parseLong(device[0])),
        Duration.ofMillis(Long.parseLong(device[1])));
  }

  private static String line(Object... fields) {
    return Stream.of(fields).map(String::valueOf).collect(Collectors.joining(" "));
  }

  private static byte[] encode(Stream<String> lines) {
    return lines.collect(Collectors.joining("\n")).getBytes(StandardCharsets.US_ASCII);
  }

  private static <T> List<T> decode(byte[] bytes, int fields, Function<String[], T> item) {
    return lines(bytes, BodyReferences.MAX_BATCH).stream()
        .map(line -> fields(line, fields))
        .map(item)
        .toList();
  }

  private static String[] fields(String line, int count) {
    String[] fields = line.split(" ", count + 1);
    if (fields.length != count) {
      throw new IllegalArgumentException("each line needs " + count + " fields");
    }
    return fields;
  }

  private static List<String> lines(byte[] bytes, int most) {
    List<String> lines =
        new String(bytes, StandardCharsets.US_ASCII).lines().limit(most + 1L).toList();
    if (lines.size() > most) {
      throw new IllegalArgumentException("more than " + most + " lines");
    }
    return lines;
  }
}
