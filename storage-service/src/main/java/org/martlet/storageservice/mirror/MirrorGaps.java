package org.martlet.storageservice.mirror;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.SmallObjects;

/// Durable notes that queues have lost entries. A report replaces a random mark. A walk remembers
/// the marks at its beginning, so every report is followed by a whole walk, whatever the clocks
/// say.
///
/// - Errors: a `Failure`.
/// - Threads: any; blocks.
///
/// @param mirrors those of a bucket
public record MirrorGaps(SmallObjects objects, Function<ObjectPath, List<Mirror>> mirrors) {
  private static final String ALL = "all";

  /// @param bucket empty for all mirrors of the cluster
  public void report(Optional<ObjectPath> bucket) throws InterruptedException {
    if (bucket.isEmpty()) {
      replace(ALL);
    }
    for (Mirror mirror : bucket.map(mirrors).orElse(List.of())) {
      report(mirror);
    }
  }

  public void report(Mirror mirror) throws InterruptedException {
    replace(mirror.id());
  }

  public void report(String mirrorId) throws InterruptedException {
    replace(mirrorId);
  }

  /// Changes with each report that concerns the mirror.
  public String marks(Mirror mirror) throws InterruptedException {
    return mark(ALL) + " " + mark(mirror.id());
  }

  /// For a mirror that has ended.
  public void forget(String id) throws InterruptedException {
    objects.delete(id);
  }

  private void replace(String name) throws InterruptedException {
    objects.write(
        name, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8), Optional.empty());
  }

  private String mark(String name) throws InterruptedException {
    return objects.read(name).map(mark -> new String(mark, StandardCharsets.UTF_8)).orElse("");
  }
}
