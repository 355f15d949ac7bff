package org.martlet.storageservice.large;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;

/// Deletes one static large object with all objects that its manifest, and the manifests of its
/// segments, name. A version that its container keeps loses its content so, which takes the right
/// to remove it.
final class LargeObjectDeletion {
  /// The most names in all manifests together, with repeated ones counted each time.
  private static final int MAX_NAMES = 100_000;

  /// Memory for a name, without its characters.
  private static final int NAME_BYTES = 200;

  private final Objects objects;
  private final ObjectAccess access;
  private final ObjectVersions.Removal versions;
  private final Caller caller;
  private final Caller onward;
  private final int atOnce;
  private final SharedMemory.Part memory;
  private final Map<Item, List<Named>> manifests = new HashMap<>();
  private final Set<Item> plain = new LinkedHashSet<>();
  private final Set<Item> large = new LinkedHashSet<>();
  private final AtomicLong deleted = new AtomicLong();
  private final AtomicLong missing = new AtomicLong();
  private final Queue<LargeObjects.Refused> refused = new ConcurrentLinkedQueue<>();

  /// @param version empty for the current one
  private record Item(ObjectPath path, Optional<String> version) {}

  private record Named(Item item, boolean isLarge) {}

  /// @param versions deletes the large object itself, if the request names a version
  LargeObjectDeletion(
      Objects objects,
      ObjectAccess access,
      ObjectVersions.Removal versions,
      Caller caller,
      int atOnce,
      SharedMemory.Part memory) {
    this.objects = objects;
    this.access = access;
    this.versions = versions;
    this.caller = caller;
    this.onward = new SegmentCaller(caller);
    this.atOnce = atOnce;
    this.memory = memory;
  }

  Optional<LargeObjects.Deleted> delete(ObjectPath path, Optional<String> version)
      throws InterruptedException {
    Item top = new Item(path, version);
    Optional<List<Named>> names = names(caller, top);
    if (names.isEmpty()) {
      return Optional.empty();
    }
    manifests.put(top, names.get());
    collect(top);
    FewAtOnce.each(plain, atOnce, this::remove);
    boolean isToTryAgain =
        refused.stream().anyMatch(refusal -> refusal.why().kind() != Failure.Kind.DENIED);
    if (!isToTryAgain) {
      for (Item manifest : new ArrayList<>(large).reversed()) {
        remove(manifest);
      }
    }
    return Optional.of(
        new LargeObjects.Deleted(deleted.get(), missing.get(), List.copyOf(refused)));
  }

  /// Collects all names, level by level. The second deletion of a repeated name finds it missing.
  private void collect(Item top) throws InterruptedException {
    Queue<Named> left = new ArrayDeque<>(List.of(new Named(top, true)));
    for (int count = 1; !left.isEmpty(); count++) {
      if (count + left.size() > MAX_NAMES) {
        throw new Failure(Failure.Kind.TOO_LARGE, "Too many segments to delete at once.");
      }
      Named next = left.remove();
      boolean isNew = next.isLarge() ? large.add(next.item()) : plain.add(next.item());
      if (!isNew) {
        missing.incrementAndGet();
      }
      if (next.isLarge()) {
        left.addAll(below(next.item()));
      }
    }
  }

  private List<Named> below(Item item) throws InterruptedException {
    List<Named> known = manifests.get(item);
    if (known != null) {
      return known;
    }
    List<Named> names = List.of();
    try {
      names = names(onward, item).orElse(List.of());
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        refused.add(new LargeObjects.Refused(item.path(), failure));
      }
    }
    manifests.put(item, names);
    return names;
  }

  /// The names in the object's manifest; empty if it has none.
  private Optional<List<Named>> names(Caller by, Item item) throws InterruptedException {
    Reading how =
        Reading.content()
            .asStored(Reference.MANIFEST)
            .newest()
            .withVersion(item.version().map(ObjectVersions::id));
    try {
      return names(by, item, objects.read(by, item.path(), how.withoutCustomerKey()), true);
    } catch (KeyFailure noKey) {
      return names(by, item, objects.read(by, item.path(), how.withoutKeys()), false);
    }
  }

  /// @param isOpened whether it was read with its key, if it has one
  private Optional<List<Named>> names(Caller by, Item item, Found found, boolean isOpened) {
    if (!StaticLargeObjects.isManifest(found)) {
      found.discard();
      return Optional.empty();
    }
    if (item.version().isEmpty() && !Attributes.isMadeOfParts(found.attributes())) {
      try {
        access.mustAllowLoss(by, found);
      } catch (RuntimeException denial) {
        found.discard();
        throw denial;
      }
    }
    List<Named> names = new ArrayList<>();
    ManifestNames.read(found, isOpened, name -> names.add(named(found.path(), name)));
    return Optional.of(names);
  }

  private Named named(ObjectPath manifest, SegmentNames.Name name) {
    if (!memory.take(NAME_BYTES + name.container().length() + name.object().length())) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE, "Too many segments are being deleted now: try again later.");
    }
    ObjectPath path = ObjectPath.object(manifest.account(), name.container(), name.object());
    return new Named(new Item(path, Optional.empty()), name.isLarge());
  }

  private void remove(Item item) throws InterruptedException {
    try {
      if (item.version().isPresent()) {
        versions.remove(onward, item.path(), item.version().get());
      } else {
        objects.delete(onward, item.path());
      }
      deleted.incrementAndGet();
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        missing.incrementAndGet();
      } else {
        refused.add(new LargeObjects.Refused(item.path(), failure));
      }
    }
  }
}
