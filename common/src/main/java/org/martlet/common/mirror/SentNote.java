package org.martlet.common.mirror;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;

/// What a version's register says about one mirror.
///
/// - Shape: the mirror's id and round, then the components, with spaces between them.
///
/// @param state the [#stateOf] the version when it was sent
/// @param remoteId the version's id at a destination that chooses its own; otherwise empty
public record SentNote(String state, Result result, String remoteId) {
  /// Of two notes with the same clock, the one that is later in the alphabet wins.
  public enum Result {
    /// The body has not arrived.
    FAILED,
    /// The body has arrived, but not this state.
    PARTLY,
    SENT
  }

  /// Empty if the mirror has not tried in its present round.
  public static Optional<SentNote> of(Mirror mirror, ObjectHead version) {
    String text = version.register(mirror.register());
    String[] words = text.split(" ", 5);
    if (words.length < 4 || !text.startsWith(beginning(mirror))) {
      return Optional.empty();
    }
    return Stream.of(Result.values())
        .filter(known -> known.name().equals(words[3]))
        .findAny()
        .map(
            result ->
                new SentNote(
                    words[2],
                    result,
                    words.length > 4 ? PercentCoding.decodeLeniently(words[4]) : ""));
  }

  private static String beginning(Mirror mirror) {
    return mirror.id() + " " + mirror.round() + " ";
  }

  public String text(Mirror mirror) {
    return (beginning(mirror) + state + " " + result + " " + PercentCoding.encode(remoteId))
        .strip();
  }

  /// A digest of all that clients can change in a version. It needs no key, and a rewrite keeps it.
  /// Values count, too: an extended retention keeps its clock.
  public static String stateOf(ObjectHead version) {
    var text = new StringBuilder().append(version.metadata().ticks());
    for (Register kind : Register.OF_CLIENTS) {
      text.append('\n')
          .append(version.registerClock(kind).ticks())
          .append(' ')
          .append(version.register(kind));
    }
    return Md5.hex(text.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 16);
  }

  /// The clock for a note on this state. It is just above all that the state has, so the note on a
  /// later state wins, whichever is written first.
  public static Timestamp clockFor(Mirror mirror, ObjectHead version) {
    Timestamp latest =
        Stream.concat(Register.OF_CLIENTS.stream(), Stream.of(mirror.register()))
            .map(version::registerClock)
            .reduce(version.stored(), Timestamp::max);
    return new Timestamp(latest.ticks(), latest.offset() + 1);
  }

  public boolean hasArrived() {
    return result != Result.FAILED;
  }
}
