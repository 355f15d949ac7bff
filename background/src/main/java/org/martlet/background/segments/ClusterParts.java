package org.martlet.background.segments;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.MajorityCall;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Target;
import org.martlet.clusterclient.parts.AgreedHeads;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.ListingPart;
import tools.jackson.core.JacksonException;

/// The parts in a cluster. Each request needs only a majority, and waits for no dead device.
final class ClusterParts implements PartStore {
  private static final int PAGE = 1000;
  private static final int MAX_PAGE_BYTES = 32 << 20;
  private static final int ROUNDS = 3;

  /// What the budget is charged for a request to a majority.
  static final int REQUESTS = 3;

  private final Backends backends;
  private final AgreedHeads heads;
  private final MajorityPages pages;
  private final MajorityPages agreedPages;
  private final PlainWriter writer;
  private final PartHolds holds;
  private final TimestampSource timestamps;
  private final Workers workers;
  private final BackgroundIds ids = new BackgroundIds("parts", System.nanoTime());

  /// Hashes of versions, with those of their uploads' ids: at most 10 MB. Without it, each version
  /// that expires would cost a request for every other version of its name.
  private final Cache<Long, Integer> uploadsOfVersions =
      CacheBuilder.newBuilder().maximumSize(100_000).expireAfterAccess(Duration.ofHours(2)).build();

  /// @param workers remove the parts of one upload
  ClusterParts(Backends backends, PartHolds holds, TimestampSource timestamps, Workers workers) {
    this.backends = backends;
    this.heads = new AgreedHeads(backends.cluster());
    this.pages = new MajorityPages(backends.cluster());
    this.agreedPages = MajorityPages.strict(backends.cluster());
    this.writer = new PlainWriter(backends.cluster(), timestamps, ROUNDS);
    this.holds = holds;
    this.timestamps = timestamps;
    this.workers = workers;
  }

  @Override
  public Shown show(Ledger.Name name, VersionId version) throws ReplicaFault {
    backends.paid(REQUESTS);
    ObjectHead head =
        MajorityCall.about(name.path(), () -> heads.read(name, version, timestamps.next()));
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
    return page(
        agreedPages,
        bucket,
        name.policy(),
        part.query() + ListingPager.versionsAfter(id),
        row -> row);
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
    String prefix = mark.upload() + "/";
    String query = ListingPart.first(PAGE).withPrefix(prefix).after(after).query();
    return page(
            pages,
            mark.parts(),
            mark.partsPolicy(),
            query,
            row -> new Part(row.name(), row.size(), row.modified()))
        .stream()
        .filter(part -> part.name().startsWith(prefix))
        .toList();
  }

  /// Empty if there is no such container.
  private <T> List<T> page(
      MajorityPages from,
      ObjectPath container,
      int policy,
      String query,
      Function<ListedRow, T> form)
      throws ReplicaFault {
    backends.paid(REQUESTS);
    BackendRequest request =
        BackendRequest.of("GET", container, Backends.ofPolicy(policy), ids.next()).withQuery(query);
    BackendAnswer answer = MajorityCall.about(container, () -> from.read(request, false));
    if (answer.status() != 200) {
      answer.discard();
      if (answer.status() == 404 || answer.status() == 204) {
        return List.of();
      }
      throw unavailable(container, answer.status());
    }
    try {
      return ListedRows.page(answer.body(), MAX_PAGE_BYTES).stream().map(form).toList();
    } catch (HttpFault | JacksonException | IllegalArgumentException e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, container + ": its listing cannot be read", e);
    }
  }

  @Override
  public Set<String> named(Ledger.Name manifest, Ledger.Written written) throws ReplicaFault {
    String name = String.valueOf(manifest.path().object());
    ListedObject row = new ListedObject(name, written.version(), written.at(), 0, true, false);
    Set<String> named = new HashSet<>();
    new ReferenceReader(backends)
        .read(manifest.path(), manifest.policy(), row, part -> named.add(part.name()));
    return named;
  }

  @Override
  public PartHolds.State holds(String upload) throws ReplicaFault {
    backends.paid(REQUESTS);
    return holds.state(upload);
  }

  @Override
  public void remove(LedgerMark mark, List<Part> parts) throws ReplicaFault {
    workers.eachOrFault(parts, part -> remove(mark, part));
  }

  private void remove(LedgerMark mark, Part part) throws ReplicaFault {
    ObjectPath in = mark.parts();
    ObjectPath path = ObjectPath.object(in.account(), String.valueOf(in.container()), part.name());
    Removal target = new Removal(backends.place(path, mark.partsPolicy()), ids.next());
    backends.paid(target.place.primaries().size());
    DeviceCommand delete = new DeviceCommand.Delete(Versioning.NEVER);
    BackendAnswer answer =
        MajorityCall.about(
            path, () -> writer.above(part.written().nextTick(), target, delete).send(Body::empty));
    answer.discard();
    if (!answer.isSuccess() && answer.status() != 404) {
      throw unavailable(path, answer.status());
    }
  }

  private static ReplicaFault unavailable(ObjectPath path, int status) {
    return new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE, path + ": its replicas answered " + status);
  }

  private record Removal(Place place, String transactionId) implements Target {
    @Override
    public ObjectPath path() {
      return place.path();
    }

    @Override
    public int policy() {
      return place.policy();
    }

    @Override
    public Timestamp unique(Timestamp at) {
      return at;
    }

    @Override
    public BackendRequest request(DeviceChange change) {
      return BackendRequest.of(change, path(), policy(), transactionId);
    }
  }
}
