package org.martlet.storageservice.content;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.large.DynamicLargeObjects.Prefix;
import org.martlet.storageservice.object.Symlink;

/// Visits the names to which a symlink or one of Swift's large objects refers, also through further
/// ones. A dynamic manifest refers to its prefix, too, since segments may appear there later.
///
/// - Errors, threads: as [ManifestReader].
public record ReferentWalk(ManifestReader manifests) {
  private static final int AT_ONCE = 8;
  private static final int PAGE = 200;
  private static final int MAX_NESTED = 100_000;

  /// Is called for several names at once, also for those that have no object.
  public interface Visitor<T> {
    Optional<T> visit(ObjectPath name, ObjectHead current) throws InterruptedException;
  }

  /// Returns the first result of the visitor, and ends the walk there.
  public <T> Optional<T> find(ObjectPath path, ObjectHead version, Visitor<T> visitor)
      throws InterruptedException {
    Set<ObjectPath> nested = ConcurrentHashMap.newKeySet();
    Queue<Map.Entry<ObjectPath, ObjectHead>> left = new ConcurrentLinkedQueue<>();
    for (var next = Map.entry(path, version); next != null; next = left.poll()) {
      for (var page : Iterables.partition(referents(next.getKey(), next.getValue()), PAGE)) {
        List<T> found =
            FewAtOnce.found(
                page,
                AT_ONCE,
                name -> {
                  ObjectHead head = manifests.current(name);
                  if (refers(head) && nested.add(name)) {
                    left.add(Map.entry(name, head));
                  }
                  return visitor.visit(name, head);
                });
        if (!found.isEmpty()) {
          return Optional.of(found.getFirst());
        }
        if (nested.size() > MAX_NESTED) {
          throw new Failure(Failure.Kind.CONFLICT, "It nests too many large objects and symlinks.");
        }
      }
    }
    return Optional.empty();
  }

  /// Whether the content of a version lies in other objects that clients can name.
  public static boolean refers(ObjectHead version) {
    return version.isLive()
        && !Attributes.isMadeOfParts(version.attributes())
        && Iterables.any(
            List.of(Attributes.SLO_FLAG, Attributes.DLO_MANIFEST, Attributes.SYMLINK_TARGET),
            name -> !version.attributes().getOr(name, "").isEmpty());
  }

  private Iterable<ObjectPath> referents(ObjectPath path, ObjectHead head)
      throws InterruptedException {
    Optional<Symlink> link = Symlink.of(head.attributes());
    if (link.isPresent()) {
      return List.of(link.get().from(path));
    }
    var address = new VersionAddress(path, manifests.policyOf(path).orElse(0), head.version());
    return Iterables.concat(
        Prefix.of(path, head.attributes()).stream()
            .map(prefix -> ManifestReader.in(prefix.container(), prefix.text()))
            .toList(),
        manifests.pieces(address));
  }
}
