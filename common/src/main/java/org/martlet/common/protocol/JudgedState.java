package org.martlet.common.protocol;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// The state by which a service has found a version due. A device with another state refuses the
/// [RemovalIntent] and the removal.
///
/// @param clocks from [#clocksOf]
/// @param current the version that was current; empty if that does not matter. If it is the due
///     one, it must still be current. Another one must still exist, so that the due one cannot have
///     been current in between
/// @param chosen when a client last made a version current; counts only with `current`
/// @param newer how many noncurrent versions with a body must be newer than the due one
public record JudgedState(String clocks, Optional<VersionId> current, Timestamp chosen, int newer) {
  private static final String ANY = "any";

  /// For a version that is due whether it is current or not.
  public static JudgedState of(ObjectHead version) {
    return new JudgedState(clocksOf(version), Optional.empty(), Timestamp.ZERO, 0);
  }

  /// @param current the head of the current version, which may be the same
  public static JudgedState of(ObjectHead version, ObjectHead current, int newer) {
    return new JudgedState(
        clocksOf(version), Optional.of(current.version()), current.madeCurrent(), newer);
  }

  /// The clocks of all that clients can write to a version, as one word.
  public static String clocksOf(ObjectHead version) {
    return Stream.concat(
            Stream.of(version.data(), version.stored()),
            Register.OF_CLIENTS.stream().filter(version::has).map(version::registerClock))
        .map(Timestamp::internal)
        .collect(Collectors.joining(","));
  }

  public void write(Headers to) {
    String front = current.map(VersionId::toString).orElse(ANY);
    to.set(BackendHeaders.JUDGED, clocks + " " + front + " " + chosen + " " + newer);
  }

  /// @throws Refused 400 if it is malformed
  public static Optional<JudgedState> in(Headers fields) {
    return BackendFields.words(
        fields,
        BackendHeaders.JUDGED,
        4,
        words ->
            new JudgedState(
                words.get(0),
                Optional.of(words.get(1)).filter(word -> !word.equals(ANY)).map(VersionId::parse),
                Timestamp.parse(words.get(2)),
                Byte.parseByte(words.get(3))));
  }
}
