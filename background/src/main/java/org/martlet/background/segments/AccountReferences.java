package org.martlet.background.segments;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Workers;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.remote.Remotes;
import org.martlet.storageservice.sync.Realms;

/// The references from an account's objects to objects in some of its containers. It reads the
/// account once for all these containers.
///
/// It never forgets a reference. With more than [#MOST_NAMES] objects, some count as referenced
/// although they are not; these are different ones each time. Of so many parts it remembers only
/// the uploads, so that an object keeps the unused attempts of its upload.
///
/// Parts of uploads are in an account of their own. The references to them come from open uploads,
/// while their container exists, and from manifests in the target account. Open uploads are read
/// first: if one is completed in the meantime, its manifest exists by then.
///
/// - Errors: [ReplicaFault] if anything that may refer to an object cannot be read.
/// - Memory: at most 32 MiB, for any number of references.
/// - Threads: one; blocks.
final class AccountReferences {
  /// How many objects it can usually distinguish, in all containers together.
  static final long MOST_NAMES = NameFilter.MOST_NAMES;

  private final Backends backends;
  private final Workers workers;
  private final ReferenceReader reader;
  private final ObjectPath account;
  private final Map<String, SegmentContainer> containers;

  /// If the containers have parts of uploads: the target containers of these uploads. Otherwise
  /// empty.
  private final Set<ObjectPath> uploadedTo;

  /// The names, each after that of its container.
  private final NameFilter named;

  private final boolean goesByUpload;

  /// The ended imports that the first reading has met.
  private final Set<String> imports = new HashSet<>();

  /// Whether a row may be that of a write which has failed.
  private boolean doubtsRows;

  private boolean hasRead;

  /// @param containers of one account, at least one
  AccountReferences(
      Backends backends, Majorities cluster, List<SegmentContainer> containers, Workers workers) {
    this.backends = backends;
    this.workers = workers;
    this.reader = new ReferenceReader(backends, cluster);
    this.account = ObjectPath.account(containers.getFirst().path().account());
    this.containers =
        containers.stream()
            .collect(Collectors.toMap(each -> nameOf(each.path()), Function.identity()));
    this.uploadedTo =
        containers.stream()
            .flatMap(each -> UploadNames.containerOfParts(each.path()).stream())
            .collect(Collectors.toSet());
    long objects = containers.stream().mapToLong(SegmentContainer::objects).sum();
    this.named = new NameFilter(objects, new SplittableRandom());
    this.goesByUpload = !uploadedTo.isEmpty() && objects > MOST_NAMES;
  }

  private static String nameOf(ObjectPath path) {
    return String.valueOf(path.container());
  }

  /// Whether something refers to an object, or the object refers to others itself.
  boolean know(ObjectPath container, String name) {
    return named.knows(nameOf(container) + '/' + name);
  }

  /// Whether the containers have parts of uploads: then each reading finds all references.
  boolean areToParts() {
    return !uploadedTo.isEmpty();
  }

  /// Reads the references of objects, and adds them.
  ///
  /// @param since read only objects that have changed since
  /// @param young objects that were written after this count as referenced, with all others in
  ///     their folders
  /// @param wanted selects the objects to read
  void read(Instant since, Instant young, Predicate<ListedObject> wanted) throws ReplicaFault {
    if (areToParts()) {
      readUploads(since, young);
    } else {
      readAccount(account, since, young, wanted);
      hasRead = true;
    }
  }

  /// Adds the references of objects that failed writes have replaced in listings, but not on most
  /// of their primaries. It reads every object.
  void readBehindFailedWrites(Instant young) throws ReplicaFault {
    doubtsRows = true;
    try {
      read(Instant.MIN, young, row -> true);
    } finally {
      doubtsRows = false;
    }
  }

  private void readUploads(Instant since, Instant young) throws ReplicaFault {
    Set<ObjectPath> there = new HashSet<>();
    for (ObjectPath container : uploadedTo) {
      if (SegmentContainer.of(backends, container).isPresent()) {
        there.add(container);
        read(UploadNames.uploads(container), since, young, row -> true);
      }
    }
    ObjectPath owner = ObjectPath.account(uploadedTo.iterator().next().account());
    there.removeAll(readAccount(owner, since, young, row -> doubtsRows || row.isManifest()));
    if (!there.isEmpty()) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE,
          there.iterator().next() + " is there, but its account does not list it");
    }
  }

  /// A deleted account counts, too: locks keep some of its objects for years.
  ///
  /// @return the account's containers with uploads
  private Set<ObjectPath> readAccount(
      ObjectPath of, Instant since, Instant young, Predicate<ListedObject> wanted)
      throws ReplicaFault {
    Set<ObjectPath> listed = new HashSet<>();
    JoinedListing<String> listing =
        new JoinedListing<>(
            backends,
            of,
            Headers.of(BackendHeaders.SHOW_DELETED, "true"),
            JoinedListing.CONTAINERS);
    for (List<String> page = listing.page(); !page.isEmpty(); page = listing.page()) {
      for (String name : page) {
        ObjectPath container = ObjectPath.container(of.account(), name);
        if (uploadedTo.contains(container)) {
          listed.add(container);
        }
        read(container, since, young, wanted);
      }
    }
    return listed;
  }

  private void read(ObjectPath from, Instant since, Instant young, Predicate<ListedObject> wanted)
      throws ReplicaFault {
    for (int policy : policies(from)) {
      JoinedListing<ListedObject> listing =
          new JoinedListing<>(backends, from, Backends.ofPolicy(policy), JoinedListing.OBJECTS);
      if (!areToParts()) {
        mustTakeNoCopies(from, listing);
      }
      for (List<ListedObject> page = listing.page(); !page.isEmpty(); page = listing.page()) {
        if (containers.containsKey(nameOf(from))) {
          page.stream()
              .filter(row -> !row.modified().toInstant().isBefore(young))
              .forEach(row -> keepUpload(from, row.name()));
        }
        List<ListedObject> due =
            page.stream()
                .filter(row -> !row.modified().toInstant().isBefore(since))
                .filter(wanted)
                .toList();
        workers.eachOrFault(due, row -> read(from, policy, row));
      }
    }
  }

  /// A source may bring segments long before their manifest, and both with old dates. Its parts
  /// have an open upload.
  private void mustTakeNoCopies(ObjectPath container, JoinedListing<?> listing)
      throws ReplicaFault {
    if (listing.receives() || (listing.hasSyncKey() && mayHaveRealm())) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE,
          container
              + " is a destination of bucket replication or container sync, so no segments of the account are removed. If it no longer syncs, remove its X-Container-Sync-Key");
    }
    Set<String> records = listing.imports();
    boolean isNew = imports.addAll(records) && hasRead;
    if (isNew || records.stream().anyMatch(ListingAttributes::isOpenImport)) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE,
          container
              + " is being imported, so the account's segments stay until martlet import finish");
    }
  }

  /// Without a realm, a key of container sync lets nothing in. The first one makes this container.
  private boolean mayHaveRealm() throws ReplicaFault {
    return SegmentContainer.of(backends, ObjectPath.container(Remotes.ACCOUNT, Realms.CONTAINER))
        .isPresent();
  }

  /// All policies, with the container's own last. Objects in a wrong policy are moved there, and
  /// must not be missed during the move.
  private List<Integer> policies(ObjectPath path) throws ReplicaFault {
    List<Integer> policies = new ArrayList<>(backends.policies());
    if (policies.size() > 1) {
      SegmentContainer.of(backends, path)
          .ifPresent(
              known -> {
                policies.removeIf(policy -> policy == known.policy());
                policies.add(known.policy());
              });
    }
    return policies;
  }

  /// Young objects may belong to an upload that began long ago.
  private void keepUpload(ObjectPath container, String name) {
    int folder = name.lastIndexOf('/') + 1;
    if (folder > 0) {
      named.addPrefix(nameOf(container) + '/' + name.substring(0, folder));
    }
  }

  private void read(ObjectPath container, int policy, ListedObject row) throws ReplicaFault {
    String own = nameOf(container);
    ObjectPath path = ObjectPath.object(container.account(), own, row.name());
    Consumer<ReferenceReader.Reference> keep =
        found -> {
          if (containers.containsKey(own)) {
            named.addName(own + '/' + row.name());
          }
          if (containers.containsKey(found.container())) {
            String name = found.container() + '/' + found.name();
            if (found.isPrefix()) {
              named.addPrefix(name);
            } else if (goesByUpload) {
              named.addPrefix(found.container() + '/' + UploadNames.uploadOfPart(found.name()));
            } else {
              named.addName(name);
            }
          }
        };
    reader.read(path, policy, row, keep);
  }
}
