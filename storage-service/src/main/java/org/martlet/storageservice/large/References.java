package org.martlet.storageservice.large;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.policy.Action;

/// Checks the rights of those who make a symlink or a manifest. Whoever reads it later follows it
/// with their own rights, so its writer could get through them what the writer may not read.
///
/// - Rule: the writer must be able to read all that the reference leads to, also through other
///   references. For Swift's writers, it is enough that no policy denies that.
/// - Bounds: reads [#MAX_OBJECTS] objects at most; segments are judged by their names.
/// - Errors: the caller's own exception if a right is missing; a [Failure] if that is unknown.
/// - Source: `docs/adr/0046-expiry-keeps-versions.md`.
/// - Threads: any; blocks.
public final class References {
  private static final int MAX_OBJECTS = 10_000;

  /// The usual size of the listings by which a dynamic large object is read.
  private static final int PAGE = 10_000;

  private static final Reading STORED =
      Reading.head().asStored(Reference.SYMLINK).asStored(Reference.MANIFEST).withoutKeys();

  private final Objects objects;
  private final ObjectAccess access;

  public References(Objects objects, ObjectAccess access) {
    this.objects = objects;
    this.access = access;
  }

  /// Whether attributes make an object a symlink or a dynamic large object.
  static boolean areIn(Headers attributes) {
    return attributes.contains(Attributes.SYMLINK_TARGET)
        || !attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty();
  }

  /// Returns if the caller may give an object the symlink or the manifest in these attributes.
  void mustAllow(Caller caller, ObjectPath path, Headers attributes) throws InterruptedException {
    Walk walk = new Walk(writer(caller, path));
    walk.follow(path, attributes);
    walk.finish();
  }

  /// Returns if the caller may show a stored object in another place, or as the current version.
  ///
  /// @param object in its stored form
  public void mustAllow(Caller caller, ObjectPath path, Found object) throws InterruptedException {
    if (areIn(object.attributes()) || hasSegments(object)) {
      Walk walk = new Walk(writer(caller, path));
      walk.follow(object);
      walk.finish();
    }
  }

  /// Returns if the caller may store a manifest whose segments nobody has read.
  public void mustAllow(Caller caller, ObjectPath path, Manifest manifest)
      throws InterruptedException {
    Walk walk = new Walk(writer(caller, path));
    for (ManifestEntry entry : manifest.entries()) {
      if (entry instanceof ManifestEntry.Segment one) {
        walk.segment(
            path.account(), new SegmentNames.Name(one.container(), one.object(), one.isLarge()));
      }
    }
    walk.finish();
  }

  /// Returns if the caller may read all that an object leads to.
  void mustBeReadable(Caller caller, ObjectPath path) throws InterruptedException {
    Walk walk = new Walk(caller);
    walk.add(path);
    walk.finish();
  }

  private Caller writer(Caller caller, ObjectPath path) {
    return caller.may(Effect.of(Action.WRITE_LINKS, path), access.containerOf(path))
        ? new UnlessDenied(caller)
        : caller;
  }

  /// The parts of an upload belong to their object.
  private static boolean hasSegments(Found object) {
    return StaticLargeObjects.isManifest(object) && !Attributes.isMadeOfParts(object.attributes());
  }

  /// One check.
  private final class Walk {
    private final Caller caller;
    private final Set<ObjectPath> seen = new HashSet<>();
    private final Queue<ObjectPath> left = new ArrayDeque<>();

    Walk(Caller caller) {
      this.caller = caller;
    }

    void add(ObjectPath path) {
      if (seen.add(path)) {
        left.add(path);
      }
      if (seen.size() > MAX_OBJECTS) {
        throw new Failure(
            Failure.Kind.INVALID, "It leads to more than " + MAX_OBJECTS + " links and manifests.");
      }
    }

    void finish() throws InterruptedException {
      while (!left.isEmpty()) {
        ObjectPath path = left.remove();
        try {
          Found found = objects.read(caller.sentTo(path), path, STORED);
          found.discard();
          follow(found);
        } catch (Failure failure) {
          // Whoever makes the object later needs the rights to what it leads to.
          if (failure.kind() != Failure.Kind.MISSING) {
            throw failure;
          }
        }
      }
    }

    void follow(Found object) throws InterruptedException {
      follow(object.path(), object.attributes());
      if (hasSegments(object)) {
        Reading how = STORED.withBody(true).withVersion(object.head().version());
        Found manifest = objects.read(new FollowUp(caller), object.path(), how);
        ManifestNames.read(manifest, false, name -> segment(object.path().account(), name));
      }
    }

    void follow(ObjectPath path, Headers attributes) {
      Symlink.of(attributes).ifPresent(link -> add(link.from(path)));
      String[] segments =
          PercentCoding.decodeName(attributes.getOr(Attributes.DLO_MANIFEST, ""))
              .orElse("")
              .split("/", 2);
      if (segments.length == 2 && !segments[0].isEmpty()) {
        ObjectPath container = ObjectPath.container(path.account(), segments[0]);
        ContainerInfo info = access.containerOf(container);
        ListingPart all = ListingPart.first(PAGE).withPrefix(segments[1]);
        caller.must(Effect.listing(Action.LIST_BUCKET, container, all), info);
        // Each of them may have an ACL that takes back what the container gives to everybody.
        caller.must(
            Effect.onEach(Action.GET_OBJECT, container, segments[1]),
            info.forObject(PublicAcl.NOBODY));
      }
    }

    private void segment(String account, SegmentNames.Name name) {
      ObjectPath path = ObjectPath.object(account, name.container(), name.object());
      ContainerInfo container = access.containerOf(path);
      if (name.isLarge()
          || caller.needsTags(container)
          || container.header(ListingAttributes.OPEN_OBJECTS) != null) {
        add(path);
      } else {
        caller.must(Effect.of(Action.GET_OBJECT, path), container);
      }
    }
  }

  /// A caller who has every right that no policy denies.
  private record UnlessDenied(Caller caller) implements Caller {
    @Override
    public void must(Effect effect, ContainerInfo container) {
      if (caller.isDenied(effect, container)) {
        caller.must(effect, container);
      }
    }

    @Override
    public boolean needsTags(ContainerInfo container) {
      return caller.needsTags(container);
    }

    @Override
    public String transactionId() {
      return caller.transactionId();
    }

    @Override
    public Instant at() {
      return caller.at();
    }

    @Override
    public void concerns(int policyIndex) {}
  }
}
