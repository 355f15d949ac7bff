package org.martlet.storageservice.copy;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.LocalName.Held;
import org.martlet.storageservice.large.DynamicLargeObjects.Prefix;
import org.martlet.storageservice.object.Symlink;

/// Finds out why one of Swift's large objects or symlinks has other content here. What it refers to
/// may be left out of the import, changed by a client, or lost at the source.
record Referents(ClusterName local) {
  /// Links may form a loop.
  private static final int MAX_LINKS = 8;

  /// @param lacking segments of a static large object; at least one
  Comparison explain(List<StoredSegments.Named> lacking) throws SourceFault, InterruptedException {
    for (StoredSegments.Named segment : lacking) {
      if (isOfClient(segment.path())) {
        return Comparison.CHANGED_HERE;
      }
      if (atSource(segment.path())
          .filter(there -> segment.is(there.etag(), there.size()))
          .isPresent()) {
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
  Comparison explain(Headers here, Comparison difference) throws SourceFault, InterruptedException {
    Comparison reason = reason(here, MAX_LINKS);
    return reason.kind() == Kind.MISSING && difference.content().damaged() > 0
        ? difference
        : reason;
  }

  private Comparison reason(Headers here, int links) throws SourceFault, InterruptedException {
    Optional<ObjectPath> target = Symlink.of(here).map(link -> link.from(local.path()));
    if (target.isPresent() && links > 0) {
      if (isOfClient(target.get())) {
        return Comparison.CHANGED_HERE;
      }
      Headers next =
          held(target.get()).isCopy()
              ? local
                  .cluster()
                  .writes()
                  .look(local.caller(), target.get(), Optional.empty())
                  .attributes()
              : new Headers();
      return new Referents(at(target.get())).reason(next, links - 1);
    }
    Optional<Prefix> prefix = Prefix.of(local.path(), here);
    return prefix.isPresent()
        ? reason(prefix.get())
        : new Comparison(
            Kind.MISSING,
            "Its target " + local.path() + " is missing here, or differs. Import that, too.");
  }

  /// A client may have added segments, which only this side lists, or deleted some.
  private Comparison reason(Prefix prefix) throws SourceFault, InterruptedException {
    if (local.cluster().containers().known(prefix.container()).exists()) {
      if (any(prefix, this::namesHere, this::isOfClient)
          || any(prefix, this::namesThere, this::isOfClient)) {
        return Comparison.CHANGED_HERE;
      }
      if (any(prefix, this::namesThere, one -> !held(one).isCopy() && atSource(one).isEmpty())) {
        return new Comparison(Kind.UNSERVED, "The source lists a segment that it does not serve.");
      }
    }
    return new Comparison(
        Kind.MISSING,
        "Its segments are in the container "
            + prefix.container().container()
            + ". Import that, too.");
  }

  /// Whether a dynamic large object gets segments from the source of an attached container.
  boolean areReadThrough(Headers here) throws SourceFault, InterruptedException {
    Optional<Prefix> prefix =
        Prefix.of(local.path(), here)
            .filter(
                in ->
                    BucketImport.attachedTo(local.cluster().containers().info(in.container()))
                        .isPresent());
    return prefix.isPresent()
        && any(prefix.get(), this::namesThere, one -> held(one).kind() == Held.Kind.NOTHING);
  }

  private List<String> namesHere(Prefix prefix, String after) throws InterruptedException {
    ListingPart part = ListingPart.first(Source.MAX_PAGE).withPrefix(prefix.text()).after(after);
    return local
        .cluster()
        .containers()
        .read(new Importer(local.caller()), prefix.container(), Optional.of(part), false)
        .parsed()
        .stream()
        .map(ListedRow::name)
        .toList();
  }

  private List<String> namesThere(Prefix prefix, String after) throws SourceFault {
    String container = String.valueOf(prefix.container().container());
    return local
        .source()
        .objects(container, prefix.text(), "", after, Source.MAX_PAGE)
        .objects()
        .stream()
        .map(ListedVersion::name)
        .toList();
  }

  private interface Names {
    List<String> page(Prefix prefix, String after) throws SourceFault, InterruptedException;
  }

  private interface Question {
    boolean holdsFor(ObjectPath segment) throws SourceFault, InterruptedException;
  }

  private static boolean any(Prefix prefix, Names names, Question question)
      throws SourceFault, InterruptedException {
    ObjectPath in = prefix.container();
    for (List<String> page = names.page(prefix, "");
        !page.isEmpty();
        page = names.page(prefix, page.getLast())) {
      for (String name : page) {
        if (question.holdsFor(
            ObjectPath.object(in.account(), String.valueOf(in.container()), name))) {
          return true;
        }
      }
    }
    return false;
  }

  private ClusterName at(ObjectPath path) {
    return new ClusterName(local.cluster(), local.caller(), path, local.of(), local.source());
  }

  private Held held(ObjectPath path) throws InterruptedException {
    return at(path).container().exists() ? at(path).current() : Held.NOTHING;
  }

  private boolean isOfClient(ObjectPath path) throws InterruptedException {
    Held held = held(path);
    return held.isOfClient() && !held.isCopy();
  }

  private Optional<SourceVersion> atSource(ObjectPath path) throws SourceFault {
    ObjectRef current =
        ObjectRef.current(String.valueOf(path.container()), String.valueOf(path.object()));
    try {
      return Optional.of(local.source().describe(current.following(Optional.empty())));
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY
          && fault.kind() != SourceFault.Kind.NO_SUCH_BUCKET) {
        throw fault;
      }
      return Optional.empty();
    }
  }
}
