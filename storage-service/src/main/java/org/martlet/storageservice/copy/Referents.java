package org.martlet.storageservice.copy;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListedRow;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.object.Symlink;

/// Finds out why one of Swift's large objects or symlinks has other content here. What it refers to
/// may be left out of the import, changed by a client, or lost at the source.
record Referents(ClusterName local) {
  /// @param lacking segments of a static large object; at least one
  Comparison explain(List<StoredSegments.Named> lacking) throws SourceFault, InterruptedException {
    for (StoredSegments.Named segment : lacking) {
      if (isOfClient(segment.path())) {
        return Comparison.CHANGED_HERE;
      }
      if (isAtSource(segment)) {
        return new Comparison(
            Kind.MISSING,
            "Its segment %s is missing here, or differs. Import the container %s, too."
                .formatted(segment.entry().object(), segment.entry().container()));
      }
    }
    return new Comparison(
        Kind.UNSERVED,
        "The source has lost its segment " + lacking.getFirst().entry().name() + ".");
  }

  /// @param here the attributes of a symlink or a dynamic large object
  Comparison explain(Headers here) throws SourceFault, InterruptedException {
    Optional<ObjectPath> target = Symlink.of(here).map(link -> link.from(local.path()));
    if (target.isPresent()) {
      return isOfClient(target.get())
          ? Comparison.CHANGED_HERE
          : new Comparison(
              Kind.MISSING,
              "Its target " + target.get() + " is missing here, or differs. Import that, too.");
    }
    String[] place =
        PercentCoding.decodeName(here.getOr(Attributes.DLO_MANIFEST, "")).orElse("").split("/", 2);
    return place.length == 2 && !place[0].isEmpty() && isAnyOfClient(place[0], place[1])
        ? Comparison.CHANGED_HERE
        : new Comparison(
            Kind.MISSING, "Its segments are in the container " + place[0] + ". Import that, too.");
  }

  /// A client has added the names that only this side lists, and deleted others.
  private boolean isAnyOfClient(String container, String prefix)
      throws SourceFault, InterruptedException {
    ObjectPath path = ObjectPath.container(local.path().account(), container);
    if (!local.cluster().containers().known(path).exists()) {
      return false;
    }
    ListingPart part = ListingPart.first(Source.MAX_PAGE).withPrefix(prefix);
    return isAnyOfClient(
            container,
            after ->
                local
                    .cluster()
                    .containers()
                    .read(new Importer(local.caller()), path, Optional.of(part.after(after)), false)
                    .parsed()
                    .stream()
                    .map(ListedRow::name)
                    .toList())
        || isAnyOfClient(
            container,
            after ->
                local
                    .source()
                    .objects(container, prefix, "", after, Source.MAX_PAGE)
                    .objects()
                    .stream()
                    .map(ListedVersion::name)
                    .toList());
  }

  private interface Names {
    List<String> after(String name) throws SourceFault, InterruptedException;
  }

  private boolean isAnyOfClient(String container, Names names)
      throws SourceFault, InterruptedException {
    for (List<String> page = names.after(""); !page.isEmpty(); page = names.after(page.getLast())) {
      for (String name : page) {
        if (isOfClient(ObjectPath.object(local.path().account(), container, name))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isOfClient(ObjectPath path) throws InterruptedException {
    ClusterName other =
        new ClusterName(local.cluster(), local.caller(), path, local.of(), local.source());
    if (!other.container().exists()) {
      return false;
    }
    LocalName.Held held = other.current();
    return held.isOfClient() && !held.isCopy();
  }

  private boolean isAtSource(StoredSegments.Named segment) throws SourceFault {
    try {
      SourceVersion there =
          local
              .source()
              .describe(
                  ObjectRef.current(segment.entry().container(), segment.entry().object())
                      .following(Optional.empty()));
      return segment.is(there.etag(), there.size());
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY
          && fault.kind() != SourceFault.Kind.NO_SUCH_BUCKET) {
        throw fault;
      }
      return false;
    }
  }
}
