package org.martlet.storageservice.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

/// The clocks of those imported versions whose date and id alone do not tell them, and of all that
/// mirrors bring. A pin stays as long as its bucket: see [PinOwners].
///
/// - Shape: `docs/internals/disk-format.md`, "Imports".
/// - Threads: any; blocks.
public record Pins(SmallObjects objects, PinOwners owners) {
  public static final String ACCOUNT = ".imports";
  public static final String CONTAINER = "clocks";

  public static Pins in(SmallObjects objects, Containers containers) {
    return new Pins(objects, new PinOwners(objects, containers));
  }

  Optional<Timestamp> find(ObjectPath path, BucketImport of, String id)
      throws InterruptedException {
    return read(name(path, of, id));
  }

  /// @return this clock, or that of a quicker rival
  Timestamp add(ObjectPath path, BucketImport of, String id, Timestamp clock)
      throws InterruptedException {
    return create(path, name(path, of, id), clock);
  }

  Optional<Timestamp> findMirrored(ObjectPath path, ContainerInfo bucket, String id)
      throws InterruptedException {
    return read(mirrored(path, bucket, id));
  }

  /// Pins a version that a mirror brings.
  ///
  /// @param gone the clock of a removed version, whose pin it may take
  /// @return false if another version has the pin
  public boolean setMirrored(
      ObjectPath path, ContainerInfo bucket, String id, Optional<Timestamp> gone, Timestamp clock)
      throws InterruptedException {
    String name = mirrored(path, bucket, id);
    Timestamp pinned = create(path, name, clock);
    return pinned.equals(clock)
        || (gone.equals(Optional.of(pinned))
            && (objects.replace(name, Optional.of(bytes(pinned)), bytes(clock), Optional.empty())
                || read(name).equals(Optional.of(clock))));
  }

  private static byte[] bytes(Timestamp clock) {
    return clock.internal().getBytes(UTF_8);
  }

  private Optional<Timestamp> read(String name) throws InterruptedException {
    return objects.readLasting(name).map(text -> Timestamp.parse(new String(text, UTF_8)));
  }

  private Timestamp create(ObjectPath path, String name, Timestamp clock)
      throws InterruptedException {
    owners.add(name.substring(0, name.indexOf('/')), path);
    return objects.replace(name, Optional.empty(), bytes(clock), Optional.empty())
        ? clock
        : read(name).orElseThrow(() -> new Failure(Failure.Plain.RIVAL));
  }

  static String name(ObjectPath path, BucketImport of, String id) {
    return of.floor() + "/" + hash(path, id);
  }

  private static String mirrored(ObjectPath path, ContainerInfo bucket, String id) {
    return bucket.header(ListingAttributes.BUCKET_ID) + "/" + hash(path, id);
  }

  static String hash(ObjectPath path, String id) {
    return Hashing.sha256().hashString(path + "\0" + id, UTF_8).toString();
  }
}
