package org.martlet.storageservice.copy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;

/// Gives a bucket what its source has of a name. A copy can be repeated, and may run beside other
/// copies of the name and beside clients.
///
/// - Errors: a [SourceFault], or a [Failure]. `INVALID` and `TOO_LARGE` last; after others, a later
///   attempt may succeed.
/// - Bound: a page and a batch of one name's versions.
/// - Threads: any; blocks.
public final class NameCopy {
  /// How often a name is listed while the source keeps replacing it.
  private static final int ATTEMPTS = 3;

  private static final String OF_NOTHING = Md5.hex(new byte[0]);

  private final Copies cluster;
  private final Caller caller;
  private final ObjectPath bucket;
  private final BucketImport record;
  private final Source source;

  NameCopy(Copies cluster, Caller caller, ObjectPath bucket, BucketImport record, Source source) {
    this.cluster = cluster;
    this.caller = caller;
    this.bucket = bucket;
    this.record = record;
    this.source = source;
  }

  /// Copies all versions and delete markers of a name.
  @CanIgnoreReturnValue
  public Copied copy(String name) throws SourceFault, InterruptedException {
    return copy(name, page(name, VersionMarker.START));
  }

  /// The same for a caller who has listed them.
  ///
  /// @param versions all of one name, newest first; at least one
  @CanIgnoreReturnValue
  public Copied copy(List<ListedVersion> versions) throws SourceFault, InterruptedException {
    return copy(versions.getFirst().name(), new VersionPage(versions, List.of(), Optional.empty()));
  }

  private Copied copy(String name, VersionPage first) throws SourceFault, InterruptedException {
    record.mustNotBeStopped();
    if (record.state() == BucketImport.State.ATTACHED) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The bucket is attached, and a copy would hide later writes at the source. Close that to writers, and run 'martlet import start'.");
    }
    for (int attempt = 1; ; attempt++) {
      try {
        return attempt(name, attempt == 1 ? first : page(name, VersionMarker.START));
      } catch (SourceFault fault) {
        if (fault.kind() != SourceFault.Kind.CHANGED || attempt == ATTEMPTS) {
          throw fault;
        }
      }
    }
  }

  private Copied attempt(String name, VersionPage first) throws SourceFault, InterruptedException {
    ClusterName local = local(name);
    HistoryCopy history = new HistoryCopy(local, placing(local), Source.MAX_PAGE);
    boolean hasParts = false;
    for (VersionPage page = first; ; page = page(name, page.next().orElseThrow())) {
      for (ListedVersion version : page.versions()) {
        history.add(version);
        hasParts |= mayHaveParts(version, source.api());
      }
      if (page.next().isEmpty()) {
        break;
      }
    }
    Copied copied = history.finish();
    if (hasParts) {
      new PartsCopy(cluster.uploads(), caller, source, local.path()).abortLeftovers();
    }
    return copied;
  }

  /// Brings later tags, ACLs and locks to the versions that are here. No listing shows those, so it
  /// asks the source about each.
  public void copyRegisters(String name) throws SourceFault, InterruptedException {
    for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
      VersionPage page = page(name, next.get());
      copyRegisters(page.versions());
      next = page.next();
    }
  }

  /// The same for a caller who has listed them.
  public void copyRegisters(List<ListedVersion> versions) throws SourceFault, InterruptedException {
    for (ListedVersion version : versions) {
      if (source.api() == Source.Api.S3 && !version.deleteMarker()) {
        copyRegisters(version);
      }
    }
  }

  private void copyRegisters(ListedVersion version) throws SourceFault, InterruptedException {
    ClusterName local = local(version.name());
    Placing.Placed placed = placing(local).find(version);
    try {
      if (placed.isPresent()) {
        new RegisterCopy(local, placed).run();
      }
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY
          && fault.kind() != SourceFault.Kind.CHANGED) {
        throw fault;
      }
    }
  }

  /// Whether the bytes of a version may lie outside its record here, so that a listing cannot tell
  /// that they have arrived. Ceph lists its static large objects with the ETag of an empty one.
  public static boolean mayHaveParts(ListedVersion version, Source.Api api) {
    return PartsCopy.isNeededFor(version.etag())
        || (api == Source.Api.SWIFT && version.etag().equals(OF_NOTHING));
  }

  /// Fetches the bytes that the copy of a version lacks.
  ///
  /// @param isThorough whether to look at every copy, and not only at those that an earlier release
  ///     may have left hollow
  public Copied repair(ListedVersion version, boolean isThorough)
      throws SourceFault, InterruptedException {
    if (!isThorough && !mayHaveParts(version, source.api())) {
      return Copied.NOTHING;
    }
    ClusterName local = local(version.name());
    try {
      Copied repaired = new CopyRepair(local, placing(local).find(version)).run(isThorough);
      if (repaired.stored() > 0) {
        new PartsCopy(cluster.uploads(), caller, source, local.path()).abortLeftovers();
      }
      return repaired;
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY
          && fault.kind() != SourceFault.Kind.CHANGED) {
        throw fault;
      }
      // Gone or replaced since it was listed. A verification reports the copy if it is hollow.
      return Copied.NOTHING;
    }
  }

  /// Compares one version or delete marker with its copy, and changes nothing.
  public Comparison compare(ListedVersion version, Depth depth)
      throws SourceFault, InterruptedException {
    ClusterName local = local(version.name());
    Placing.Placed placed = placing(local).find(version);
    Comparison first = new VersionCheck(local, placed, depth).run();
    if (first.kind() != Comparison.Kind.MISSING && first.kind() != Comparison.Kind.DIFFERENT) {
      return first;
    }
    // A client may have changed it meanwhile.
    Placing.Placed now = placing(local).find(version);
    return now.equals(placed) ? first : new VersionCheck(local, now, depth).run();
  }

  /// Finds the copies of a name that the source has removed since.
  ///
  /// @param removes whether to remove those that no client has changed or locked
  public void leftovers(String name, boolean removes, Consumer<Leftover> found)
      throws SourceFault, InterruptedException {
    new LeftoverSearch(local(name), removes, found).run();
  }

  /// The id of a version's copy, also if that has been removed; empty if it has not arrived.
  public Optional<VersionId> locate(ListedVersion version) throws InterruptedException {
    Placing.Placed placed = placing(local(version.name())).find(version);
    return placed.held().kind() == LocalName.Held.Kind.NOTHING
        ? Optional.empty()
        : Optional.of(placed.id());
  }

  private VersionPage page(String name, VersionMarker after) throws SourceFault {
    return source.versionsOf(record.bucket(), name, after, Source.MAX_PAGE);
  }

  private Placing placing(LocalName local) {
    return new Placing(local, new SourceClocks(record, source.api()), cluster.clock());
  }

  private ClusterName local(String name) {
    if (name.isEmpty() || name.indexOf(0) >= 0) {
      throw new Failure(Failure.Kind.INVALID, "A name cannot be empty, or have the character NUL.");
    }
    try {
      return new ClusterName(
          cluster,
          caller,
          ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), name),
          record,
          source);
    } catch (IllegalArgumentException e) {
      throw new Failure(Failure.Kind.INVALID, "No object can have this name: " + e.getMessage());
    }
  }
}
