package org.martlet.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import tools.jackson.core.JacksonException;

/// The names of misplaced bodies, as a queue for each bucket, so that a job finds them without
/// reading the bucket's listing. A note is never changed, so whoever has dealt with it may delete
/// it.
///
/// - Shape: `docs/internals/disk-format.md`, "Notes of misplaced bodies".
/// - Errors: a [Failure].
/// - Threads: any; blocks.
///
/// @param ripening a note is written before its body's commit, which has ended after this time;
///     otherwise its writer adds another note
record BodyNotes(Supplier<SmallObjects> objects, InstantSource clock, Duration ripening) {
  static final int MAX_BYTES = 16 << 10;
  private static final int PAGE = 500;
  private static final int ATTEMPTS = 3;
  private static final Pattern TIME = Pattern.compile("/([0-9]{13})-");

  /// @param since covers the object's versions from this second of the epoch on
  record Note(String account, String container, String object, long since) {
    Progress.Position start() {
      return new Progress.Position(account, container, object, "");
    }
  }

  /// Devices are likely to be away now. Each attempt has another name, and so other devices.
  void add(ObjectPath object, long since) throws InterruptedException {
    Note note =
        new Note(
            object.account(),
            String.valueOf(object.container()),
            String.valueOf(object.object()),
            since);
    for (int attempt = 1; ; attempt++) {
      String name =
          prefix(UploadNames.bucketOf(object))
              + String.format(Locale.ROOT, "%013d-%s", clock.millis(), UUID.randomUUID());
      try {
        objects.get().write(name, Json.bytes(note), Optional.empty());
        return;
      } catch (Failure failure) {
        if (attempt == ATTEMPTS) {
          throw failure;
        }
      }
    }
  }

  /// Also names the bucket's job.
  static String digest(ObjectPath bucket) {
    return Hashing.sha256().hashString(bucket.toString(), UTF_8).toString();
  }

  private static String prefix(ObjectPath bucket) {
    return digest(bucket) + "/";
  }

  /// A page of the names of notes, the oldest first; empty only after the last one.
  List<String> after(ObjectPath bucket, String name) throws InterruptedException {
    return objects.get().list(prefix(bucket), name, PAGE);
  }

  /// A note of a clock that is far ahead holds nobody up.
  boolean isRipe(String name) {
    Matcher time = TIME.matcher(name);
    return !time.find()
        || Duration.between(Instant.ofEpochMilli(Long.parseLong(time.group(1))), clock.instant())
                .abs()
                .compareTo(ripening)
            >= 0;
  }

  /// Empty if it was deleted meanwhile.
  ///
  /// @throws Failure `CONFLICT` if this release does not understand it
  Optional<Note> read(String name) throws InterruptedException {
    try {
      return objects.get().read(name).map(stored -> Json.read(stored, Note.class));
    } catch (JacksonException e) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "This proxy cannot read the note " + name + " of a misplaced body.");
    }
  }

  void delete(String name) throws InterruptedException {
    objects.get().delete(name);
  }
}
