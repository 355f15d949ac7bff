package org.martlet.storageservice;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Audience;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;

/// Searches a container for an object whose ACL opens it. Listings do not show ACLs, so it reads
/// the objects' attributes.
///
/// - Cost: one read, while the object that it has found last is still open. A search that finds
///   none is not repeated for a while; meanwhile the result is uncertain.
/// - Bounds: the first [#MAX_OBJECTS] of a container; [#MAX_ENTRIES] in each cache.
/// - Errors: a [Failure] if the listing or an object cannot be read.
/// - Threads: any; blocks.
public final class OpenObjectSearch implements BucketNames.OpenObjects {
  static final int MAX_OBJECTS = 1_000;
  private static final int MAX_ENTRIES = 1_000;
  private static final int AT_ONCE = 16;
  private static final Reading HEAD =
      Reading.head().newest().asStored(Reading.Reference.SYMLINK).withoutKeys();

  private final Objects stored;
  private final Containers containers;
  private final Cache<Wanted, ObjectPath> found =
      CacheBuilder.newBuilder().maximumSize(MAX_ENTRIES).build();

  /// Searches that are running, or have found nothing.
  private final Cache<Wanted, Boolean> begun;

  private record Wanted(ObjectPath container, Audience audience) {}

  /// @param stored shows every manifest as it is stored
  /// @param pause after a search that has found nothing
  public OpenObjectSearch(Objects stored, Containers containers, Duration pause, Ticker ticker) {
    this.stored = stored;
    this.containers = containers;
    this.begun =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_ENTRIES)
            .expireAfterWrite(pause)
            .ticker(ticker)
            .build();
  }

  @Override
  public boolean areGone(Caller caller, ObjectPath container, Audience audience)
      throws InterruptedException {
    Wanted wanted = new Wanted(container, audience);
    ObjectPath last = found.getIfPresent(wanted);
    if ((last != null && isOpen(caller, last, wanted))
        || begun.asMap().putIfAbsent(wanted, true) != null) {
      return false;
    }
    List<ObjectPath> objects = list(caller, container);
    AtomicReference<@Nullable ObjectPath> open = new AtomicReference<>();
    FewAtOnce.each(
        objects,
        AT_ONCE,
        object -> {
          if (open.get() == null && isOpen(caller, object, wanted)) {
            open.set(object);
          }
        });
    ObjectPath first = open.get();
    if (first == null) {
      found.invalidate(wanted);
      return objects.size() < MAX_OBJECTS;
    }
    found.put(wanted, first);
    begun.invalidate(wanted);
    return false;
  }

  private List<ObjectPath> list(Caller caller, ObjectPath container) throws InterruptedException {
    String name = String.valueOf(container.container());
    return containers
        .read(caller, container, Optional.of(ListingPart.first(MAX_OBJECTS)), true)
        .parsed()
        .stream()
        .map(row -> ObjectPath.object(container.account(), name, row.name()))
        .toList();
  }

  private boolean isOpen(Caller caller, ObjectPath object, Wanted wanted)
      throws InterruptedException {
    Found head;
    try {
      head = stored.read(caller, object, HEAD);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return false;
      }
      throw failure;
    }
    head.discard();
    String acl = ObjectAcls.in(head.attributes()).orElse("");
    return Audience.ofAcl(acl, containers.info(wanted.container)).includes(wanted.audience);
  }
}
