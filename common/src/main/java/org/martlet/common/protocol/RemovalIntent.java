package org.martlet.common.protocol;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// A service's note on a version that it is about to remove or hide. It destroys nothing. It tells
/// those who change the version that a device which they do not hear may have removed it.
///
/// - Source: `docs/adr/0070-services-remove-what-they-judged.md`.
///
/// @param data the clock of the version's body
/// @param clock orders the intents of one body, and is no time. Its offset is 0 while the intent is
///     in force, 1 when it is withdrawn, and 2 when it is cleared
public record RemovalIntent(VersionId version, Timestamp data, Timestamp clock, Kind kind) {
  /// What is to become of the version.
  public enum Kind {
    /// A tombstone or a delete marker replaces its record.
    END,
    /// A delete marker comes in front of it.
    HIDE
  }

  /// The intent for a version as it was read. Services that have read the same choose the same.
  public static RemovalIntent of(ObjectHead version, Kind kind) {
    Optional<RemovalIntent> last = in(version.attributes());
    Timestamp next = last.map(RemovalIntent::clock).orElse(version.data()).nextTick();
    return last.filter(one -> one.kind == kind && one.clock.offset() == 0)
        .orElse(new RemovalIntent(version.version(), version.data(), next, kind));
  }

  /// A device that has this refuses the removal. Others may still take it.
  public RemovalIntent withdrawn() {
    return new RemovalIntent(version, data, new Timestamp(clock.ticks(), 1), kind);
  }

  /// Says that the removal has reached a majority, or will reach no device.
  public RemovalIntent cleared() {
    return new RemovalIntent(version, data, new Timestamp(clock.ticks(), 2), kind);
  }

  public boolean isCleared() {
    return equals(cleared());
  }

  public void write(Headers to) {
    write(to, BackendHeaders.INTENT);
  }

  public void write(Headers to, String name) {
    to.set(name, version + " " + data + " " + clock + " " + kind);
  }

  /// @throws Refused 400 if it is malformed
  public static Optional<RemovalIntent> in(Headers fields) {
    return in(fields, BackendHeaders.INTENT);
  }

  /// The same from another field.
  public static Optional<RemovalIntent> in(Headers fields, String name) {
    return BackendFields.words(
        fields,
        name,
        4,
        words ->
            new RemovalIntent(
                VersionId.parse(words.get(0)),
                Timestamp.parse(words.get(1)),
                Timestamp.parse(words.get(2)),
                Kind.valueOf(words.get(3))));
  }
}
