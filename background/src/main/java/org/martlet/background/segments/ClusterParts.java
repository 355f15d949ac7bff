package org.martlet.background.segments;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Workers;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.ListingPart;

/// The parts in a cluster. Each request needs only a majority, and waits for no dead device.
final class ClusterParts implements PartStore {
  private static final int PAGE = 1000;

  private final Backends backends;
  private final Majorities cluster;
  private final ReferenceReader reader;

  private final PartHolds holds;
  private final TimestampSource timestamps;
  private final Workers workers;

  /// Hashes of versions, with those of their uploads' ids: at most 10 MB. Without it, each version
  /// that expires would cost a request for every other version of its name.
  private final Cache<Long, Integer> uploadsOfVersions =
      CacheBuilder.newBuilder().maximumSize(100_000).expireAfterAccess(Duration.ofHours(2)).build();

  /// @param workers remove the parts of one upload
  ClusterParts(Backends backends, PartHolds holds, TimestampSource timestamps, Workers workers) {
    this.backends = backends;
    this.cluster = new Majorities(backends);
    this.reader = new ReferenceReader(backends, cluster);

    this.holds = holds;
    this.timestamps = timestamps;
    this.workers = workers;
  }

  @Override
  public Shown show(Ledger.Name name, VersionId version) throws ReplicaFault {
    ObjectHead head = cluster.agreed(name, version).head();
    Optional<String> upload = Optional.ofNullable(head.attributes().get(Attributes.UPLOAD_ID));
    return new Shown(head.data(), head.isLive(), upload);
  }

  @Override
  public List<Ledger.Written> manifests(Ledger.Name name, String upload) throws ReplicaFault {
    List<Ledger.Written> found = new ArrayList<>();
    Shown ofNull = show(name, VersionId.NULL);
    if (ofNull.isManifestOf(upload)) {
      found.add(new Ledger.Written(ofNull.written(), false));
    }
    var rows = new ListingPager<ReplicaFault>(PAGE, (marker, id) -> versions(name, marker, id));
    while (rows.hasNext()) {
      ListedRow row = rows.next();
      if (row.isManifest() && !row.version().isNull() && isManifestOf(upload, name, row)) {
        found.add(new Ledger.Written(row.version().moment(), true));
      }
    }
    return found;
  }

  private List<ListedRow> versions(Ledger.Name name, String marker, String id) throws ReplicaFault {
    String object = String.valueOf(name.path().object());
    ListingPart part =
        ListingPart.first(PAGE).withPrefix(object).before(object + '\1').after(marker);
    ObjectPath bucket =
        ObjectPath.container(name.path().account(), String.valueOf(name.path().container()));
    return cluster.page(
        bucket, part.query() + ListingPager.versionsAfter(id), Backends.ofPolicy(name.policy()));
  }

  private boolean isManifestOf(String upload, Ledger.Name name, ListedRow row) throws ReplicaFault {
    long key =
        Hashing.sha256().hashUnencodedChars(name + " " + row.version() + " " + row.hash()).asLong();
    Integer known = uploadsOfVersions.getIfPresent(key);
    if (known != null && known != upload.hashCode()) {
      return false;
    }
    Shown shown = show(name, row.version());
    if (shown.isLive()) {
      uploadsOfVersions.put(key, shown.upload().orElse("").hashCode());
    }
    return shown.isManifestOf(upload);
  }

  @Override
  public List<Part> list(LedgerMark mark, String after) throws ReplicaFault {
    return list(cluster, mark, after);
  }

  static List<Part> list(Majorities cluster, LedgerMark mark, String after) throws ReplicaFault {
    String prefix = mark.upload() + "/";
    String query = ListingPart.first(PAGE).withPrefix(prefix).after(after).query();
    try {
      return cluster.page(mark.parts(), query, Backends.ofPolicy(mark.partsPolicy())).stream()
          .filter(row -> row.name().startsWith(prefix))
          .map(row -> new Part(row.name(), row.size(), row.modified()))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, mark.parts() + ": a row is malformed", e);
    }
  }

  @Override
  public Set<String> named(Ledger.Name manifest, Ledger.Written written) throws ReplicaFault {
    String name = String.valueOf(manifest.path().object());
    ListedObject row = new ListedObject(name, written.version(), written.at(), 0, true, false);
    Set<String> named = new HashSet<>();
    reader.read(manifest.path(), manifest.policy(), row, part -> named.add(part.name()));
    return named;
  }

  @Override
  public PartHolds.State holds(String upload) throws ReplicaFault {
    backends.paid(Majorities.REQUESTS);
    return holds.state(upload);
  }

  @Override
  public void remove(LedgerMark mark, List<Part> parts) throws ReplicaFault {
    workers.eachOrFault(parts, part -> remove(mark, part));
  }

  private void remove(LedgerMark mark, Part part) throws ReplicaFault {
    tell(
        mark,
        part.name(),
        new DeviceCommand.Delete(Versioning.NEVER)
            .at(timestamps.nextAfter(part.written().nextTick())));
  }

  @Override
  public void addPlaceholder(LedgerMark mark) throws ReplicaFault {
    DeviceCommand empty =
        new DeviceCommand.Put(
            Versioning.NEVER,
            Optional.empty(),
            Headers.of("Content-Type", "application/octet-stream"),
            Map.of(),
            Transfer.plain(Md5.hex(new byte[0])));
    tell(mark, mark.upload() + "/ledger", empty.at(timestamps.next()));
  }

  private void tell(LedgerMark mark, String name, DeviceChange change) throws ReplicaFault {
    ObjectPath in = mark.parts();
    ObjectPath path = ObjectPath.object(in.account(), String.valueOf(in.container()), name);
    if (!cluster.tell(backends.place(path, mark.partsPolicy()), change)) {
      throw Majorities.unavailable(path, "too few of its replicas take the change");
    }
  }
}
