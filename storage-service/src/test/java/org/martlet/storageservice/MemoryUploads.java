package org.martlet.storageservice;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;

/// Uploads in parts to objects in memory: account `a` with the container `photos`.
public final class MemoryUploads {
  private static final Comparator<String> BY_BYTES =
      (one, other) ->
          Arrays.compareUnsigned(
              one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));

  /// What the clock says.
  public Instant now = Instant.ofEpochSecond(1_000_000_000);

  /// Whether listings show rows. A row is listed later than its object can be read.
  boolean lists = true;

  final MemoryObjects memory = new MemoryObjects();
  private final StaticLargeObjects objects;
  private final Uploads uploads;

  public MemoryUploads() {
    this(below -> below);
  }

  /// Puts something between the uploads and what is in memory.
  interface Between {
    Objects over(Objects below);
  }

  MemoryUploads(Between between) {
    this.objects =
        new StaticLargeObjects(between.over(memory), new SharedMemory(1 << 30), (id, body) -> body);
    this.uploads = uploads(Duration.ZERO);
  }

  /// The same uploads through a proxy whose clock is so far ahead.
  Uploads uploads(Duration ahead) {
    FixedInfo info = new FixedInfo().account("a").container("a", "photos");
    return new Uploads(
        objects,
        new LargeObjects(
            objects,
            new ObjectAccess(info),
            (caller, path, version) -> {},
            (caller, segments) -> Set.of(),
            new SharedMemory(1 << 30)),
        new ObjectAccess(info),
        new Store(),
        new TimestampSource(() -> now.plus(ahead)),
        new SplittableRandom(1),
        1);
  }

  public Uploads uploads() {
    return uploads;
  }

  /// With large objects as wholes.
  public StaticLargeObjects objects() {
    return objects;
  }

  public static ObjectPath photo(String key) {
    return ObjectPath.object("a", "photos", key);
  }

  /// Stores an object that was not uploaded in parts.
  public void keep(ObjectPath path, String content) {
    memory.keep(path, content);
  }

  public String content(ObjectPath path) throws InterruptedException {
    Found found = objects.read(new AnyCaller(), path, Reading.content());
    try {
      return new String(new BlockingBody(found.body()).readAll(100 << 20), StandardCharsets.UTF_8);
    } catch (HttpFault e) {
      throw new AssertionError(path + " cannot be read", e);
    }
  }

  /// Names of what is kept for uploads, by what they are.
  Set<String> kept(String kind) {
    return memory.all.keySet().stream()
        .filter(path -> path.account().equals(".uploads_a"))
        .map(path -> path.container() + "/" + path.object())
        .filter(name -> name.contains(kind))
        .collect(Collectors.toSet());
  }

  /// Lists what is in memory.
  private final class Store implements UploadStore {
    @Override
    public void open(Caller caller, ObjectPath container, int policy) {}

    @Override
    public <T> T holding(UploadToken upload, Work<T> work) throws InterruptedException {
      return work.run();
    }

    @Override
    public Map<ObjectPath, Kind> troubles(Caller caller, Collection<ObjectPath> parts) {
      return Map.of();
    }

    @Override
    public List<Row> list(Caller caller, ObjectPath container, ListingPart part) {
      List<Row> rows = new ArrayList<>();
      memory.all.keySet().stream()
          .filter(path -> lists && path.account().equals(container.account()))
          .filter(path -> String.valueOf(path.container()).equals(container.container()))
          .map(path -> String.valueOf(path.object()))
          .filter(name -> name.startsWith(part.prefix()))
          .sorted(BY_BYTES)
          .map(name -> row(container, name, part))
          .filter(row -> BY_BYTES.compare(row.name(), part.marker()) > 0)
          .distinct()
          .limit(part.limit())
          .forEach(rows::add);
      return rows;
    }

    private Row row(ObjectPath container, String name, ListingPart part) {
      ObjectPath path = ObjectPath.object(container.account(), container.container(), name);
      int end =
          part.delimiter().isEmpty() ? -1 : name.indexOf(part.delimiter(), part.prefix().length());
      return end < 0
          ? new Row(
              name,
              false,
              memory.all.get(path).attributes().getOr(Attributes.LISTED_TYPE, ""),
              "STANDARD")
          : new Row(name.substring(0, end + part.delimiter().length()), true, "", "");
    }
  }
}
