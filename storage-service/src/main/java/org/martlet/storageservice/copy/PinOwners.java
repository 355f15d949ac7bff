package org.martlet.storageservice.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.FewAtOnce;

/// Notes which bucket each prefix of [Pins] belongs to, and removes the pins of buckets that are
/// gone. Absence is the only evidence of that, so it must be found twice, a week apart.
///
/// - Shape: `docs/internals/disk-format.md`, "Imports".
/// - Errors: a [Failure]; the next call goes on.
/// - Threads: any, in any number of processes; blocks.
public final class PinOwners {
  private static final String OWNERS = "owners/";
  private static final Duration GRACE = Duration.ofDays(7);
  private static final int PAGE = 1000;
  private static final int AT_ONCE = 4;

  private final SmallObjects objects;
  private final Containers containers;
  private final Cache<String, Boolean> noted = CacheBuilder.newBuilder().maximumSize(1000).build();

  PinOwners(SmallObjects objects, Containers containers) {
    this.objects = objects;
    this.containers = containers;
  }

  /// Call this before a pin of the object is written.
  void add(String prefix, ObjectPath object) throws InterruptedException {
    String note = OWNERS + prefix + "/" + object.account() + "/" + object.container();
    if (noted.getIfPresent(note) == null) {
      objects.write(note, new byte[0], Optional.empty());
      noted.put(note, true);
    }
  }

  /// Looks at each bucket that has pins.
  public void removeAbandoned(Instant now) throws InterruptedException {
    for (List<String> page = objects.list(OWNERS, "", PAGE);
        !page.isEmpty();
        page = objects.list(OWNERS, page.getLast(), PAGE)) {
      for (String note : page) {
        if (isAbandoned(note, now)) {
          remove(note.split("/", -1)[1] + "/", now);
        }
      }
    }
  }

  /// Buckets that were created at the same moment share a prefix.
  private void remove(String prefix, Instant now) throws InterruptedException {
    List<String> notes = objects.list(OWNERS + prefix, "", PAGE);
    for (String note : notes) {
      if (!isAbandoned(note, now)) {
        return;
      }
    }
    for (List<String> pins = objects.list(prefix, "", PAGE);
        !pins.isEmpty();
        pins = objects.list(prefix, pins.getLast(), PAGE)) {
      FewAtOnce.each(pins, AT_ONCE, objects::delete);
    }
    FewAtOnce.each(notes, AT_ONCE, objects::delete);
  }

  /// Also keeps in the note since when its bucket is gone.
  private boolean isAbandoned(String note, Instant now) throws InterruptedException {
    Optional<String> since = objects.read(note).map(bytes -> new String(bytes, UTF_8));
    if (since.isEmpty()) {
      return false;
    }
    boolean isGone = isGone(note);
    boolean wasGone = !since.get().isEmpty();
    if (isGone != wasGone) {
      objects.write(note, (isGone ? now.toString() : "").getBytes(UTF_8), Optional.empty());
    }
    return isGone && wasGone && !Instant.parse(since.get()).plus(GRACE).isAfter(now);
  }

  /// A later bucket of the same name has other prefixes.
  private boolean isGone(String note) throws InterruptedException {
    String[] parts = note.split("/", -1);
    ContainerInfo bucket = containers.confirmed(ObjectPath.container(parts[2], parts[3]));
    return !parts[1].equals(BucketImport.floorOf(bucket).toString())
        && !(bucket.exists()
            && parts[1].equals(String.valueOf(bucket.header(ListingAttributes.BUCKET_ID))));
  }
}
