package org.martlet.storageservice.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Failure;

/// The clocks of those imported versions whose date and id alone do not tell them. The first pin of
/// a version stays for good.
///
/// - Shape: `docs/internals/disk-format.md`, "Imports".
/// - Threads: any; blocks.
public record Pins(SmallObjects objects) {
  public static final String ACCOUNT = ".imports";
  public static final String CONTAINER = "clocks";

  Optional<Timestamp> find(ObjectPath path, BucketImport of, String id)
      throws InterruptedException {
    return objects
        .readLasting(name(path, of, id))
        .map(text -> Timestamp.parse(new String(text, UTF_8)));
  }

  /// @return this clock, or that of a quicker rival
  Timestamp add(ObjectPath path, BucketImport of, String id, Timestamp clock)
      throws InterruptedException {
    return objects.replace(
            name(path, of, id),
            Optional.empty(),
            clock.internal().getBytes(UTF_8),
            Optional.empty())
        ? clock
        : find(path, of, id).orElseThrow(() -> new Failure(Failure.Kind.RIVAL));
  }

  static String name(ObjectPath path, BucketImport of, String id) {
    return of.floor() + "/" + Hashing.sha256().hashString(path + "\0" + id, UTF_8);
  }
}
