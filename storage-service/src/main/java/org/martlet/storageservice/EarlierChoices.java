package org.martlet.storageservice;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Sha256;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.Failure;

/// The choices that restores and mirrors have replaced in one bucket. A name's records keep only
/// its last one.
///
/// - Shape: `docs/internals/disk-format.md`, "Restores".
/// - Cost: one small object for each name whose choice was replaced.
/// - Threads: any; blocks.
///
/// @param key the hash of the bucket's path
public record EarlierChoices(SmallObjects objects, String key, InstantSource clock) {
  /// With [#CONTAINER] and [#MAX_BYTES], the place of these and the other records of restores.
  public static final String ACCOUNT = ".restores";

  public static final String CONTAINER = "jobs";
  public static final int MAX_BYTES = 2 << 20;

  private static final int MAX = 100;
  private static final int ATTEMPTS = 20;
  private static final Duration KEPT = Duration.ofDays(366);

  /// @param choices oldest first
  public record Stored(List<Choice> choices) {}

  public static String keyOf(ObjectPath bucket) {
    return hash(bucket.account() + "/" + bucket.container());
  }

  /// Oldest first.
  public List<Choice> of(String name) throws InterruptedException {
    return all(document(name).read());
  }

  /// The last one up to a time.
  public Optional<Choice> at(String name, Timestamp time) throws InterruptedException {
    return of(name).stream()
        .filter(choice -> choice.at().ticks() <= time.ticks())
        .max(Comparator.comparing(Choice::at));
  }

  public void add(String name, Choice choice) throws InterruptedException {
    document(name)
        .expiring(any -> Optional.of(clock.instant().plus(KEPT)))
        .update(
            ATTEMPTS,
            () -> Failure.unavailable("others keep changing the earlier choices"),
            old -> {
              List<Choice> all =
                  Stream.concat(all(old).stream(), Stream.of(choice))
                      .distinct()
                      .sorted(Comparator.comparing(Choice::at))
                      .toList();
              return Optional.of(new Stored(all.subList(Math.max(0, all.size() - MAX), all.size())))
                  .filter(next -> !old.equals(Optional.of(next)));
            });
  }

  private static List<Choice> all(Optional<Stored> stored) {
    return stored.map(Stored::choices).orElse(List.of());
  }

  private StoredDocument<Stored> document(String name) {
    return new StoredDocument<Stored>(
            objects,
            "choices/" + key + "/" + hash(name),
            stored -> Json.read(stored, Stored.class),
            Json::bytes)
        .lasting();
  }

  private static String hash(String text) {
    return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
  }
}
