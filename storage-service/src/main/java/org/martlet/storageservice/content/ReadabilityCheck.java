package org.martlet.storageservice.content;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Collections2;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Says whether versions can be read, with all of their parts, segments and fragments. It goes by
/// what the devices know, asks each of them about many records at once, and needs no keys.
///
/// The result for a version is its gravest trouble. A version without trouble has no entry. What
/// only a silent device could tell is [Kind#UNCHECKED], never damage.
///
/// - Source: `docs/adr/0086-an-object-is-all-of-its-bytes.md`.
/// - Threads: any; blocks.
public final class ReadabilityCheck {
  private static final Logger LOG = LoggerFactory.getLogger(ReadabilityCheck.class);
  private static final int AT_ONCE = 8;
  private static final int PAGE = 1000;

  /// The most parts and segments that one request follows: twice the parts of the largest upload.
  private static final int PIECES_OF_A_REQUEST = 20_000;

  /// A client waits so long for a device that has just fallen silent.
  private static final Duration CLIENTS_PATIENCE = Duration.ofSeconds(2);

  private final Devices devices;
  private final ManifestReader manifests;
  private final ByteVerifier verifier;
  private final AtomicLong piecesLeft;

  /// Reads stored bytes, to find damage of which no device knows yet.
  public interface ByteVerifier {
    ByteVerifier NONE = (head, record, isSegment) -> Optional.empty();

    /// @param isSegment whether the record is checked for a large object of which it is a segment
    Optional<Kind> verify(RecordHead head, RecordReplicas record, boolean isSegment)
        throws InterruptedException, ReplicaFault;
  }

  /// @param mostPieces how many parts and segments it follows in all. The others are unchecked
  public ReadabilityCheck(Devices devices, Caller caller, ByteVerifier verifier, long mostPieces) {
    this.devices = devices;
    this.manifests = new ManifestReader(devices.cluster(), caller);
    this.verifier = verifier;
    this.piecesLeft = new AtomicLong(mostPieces);
  }

  /// Makes the check for one request of a client.
  public static ReadabilityCheck forClient(StorageCluster cluster, Caller caller) {
    return forRequest(cluster, caller, CLIENTS_PATIENCE);
  }

  static ReadabilityCheck forRequest(StorageCluster cluster, Caller caller, Duration patience) {
    return new ReadabilityCheck(
        Devices.withinReach(cluster, patience), caller, ByteVerifier.NONE, PIECES_OF_A_REQUEST);
  }

  /// Whether it has met more parts and segments than it follows, which no later attempt changes.
  boolean hasSkippedPieces() {
    return piecesLeft.get() < 0;
  }

  public Optional<Kind> of(VersionAddress version) throws InterruptedException {
    return Optional.ofNullable(of(List.of(version)).get(version));
  }

  /// Checks versions by their names. One that no device has is [Kind#MISSING].
  public Map<VersionAddress, Kind> of(Collection<VersionAddress> versions)
      throws InterruptedException {
    return byName(versions, this::ofHeads);
  }

  /// Checks live records that the caller has just read.
  ///
  /// @throws ReplicaFault if too many devices are silent
  public Map<RecordHead, Kind> of(
      PolicyRecords records, Collection<RecordHead> heads, Map<RecordName, RecordReplicas> stored)
      throws InterruptedException, ReplicaFault {
    return unchanged(records, ofHeads(heads, stored));
  }

  private Map<RecordHead, Kind> ofHeads(
      Collection<RecordHead> heads, Map<RecordName, RecordReplicas> stored)
      throws InterruptedException, ReplicaFault {
    Map<RecordHead, Kind> troubles = bodies(heads, stored, false);
    each(Collections2.filter(heads, RecordHead::manifest), this::pieces)
        .forEach((head, kind) -> troubles.merge(head, kind, Comparators::min));
    return troubles;
  }

  private Map<RecordHead, Kind> bodies(
      Collection<RecordHead> heads, Map<RecordName, RecordReplicas> stored, boolean areSegments)
      throws InterruptedException, ReplicaFault {
    Map<RecordHead, Kind> troubles =
        each(
            verifier.equals(ByteVerifier.NONE) ? List.of() : heads,
            head -> verifier.verify(head, requireNonNull(stored.get(head.record())), areSegments));
    new FragmentLocator(devices)
        .troubles(heads)
        .forEach((head, kind) -> troubles.merge(head, unlessSilent(kind), Comparators::min));
    return troubles;
  }

  /// Follows a manifest, and each manifest among its segments.
  private Optional<Kind> pieces(RecordHead manifest) throws InterruptedException {
    Set<Kind> troubles = EnumSet.noneOf(Kind.class);
    Set<RecordName> seen = Sets.newHashSet(manifest.record());
    Deque<RecordHead> left = new ArrayDeque<>(List.of(manifest));
    boolean isNested = false;
    for (RecordHead next = left.poll(); next != null; next = left.poll(), isNested = true) {
      var address = new VersionAddress(next.path(), next.row().policy(), next.version());
      for (List<ObjectPath> page : Iterables.partition(manifests.pieces(address), PAGE)) {
        if (piecesLeft.addAndGet(-page.size()) < 0) {
          troubles.add(Kind.UNCHECKED);
          return troubles.stream().findFirst();
        }
        boolean areParts = UploadNames.containerOfParts(page.getFirst()).isPresent();
        boolean areSegments = isNested || !areParts;
        List<VersionAddress> found =
            areParts
                ? Lists.transform(page, VersionAddress::ofPart)
                : FewAtOnce.found(page, AT_ONCE, manifests::resolve);
        if (found.size() < page.size()) {
          troubles.add(Kind.SEGMENT_MISSING);
        }
        HeadCheck check =
            (heads, stored) -> {
              heads.stream()
                  .filter(head -> head.manifest() && seen.add(head.record()))
                  .forEach(left::add);
              return bodies(heads, stored, areSegments);
            };
        byName(found, check)
            .values()
            .forEach(kind -> troubles.add(ofWhole(kind, areParts, areSegments)));
      }
    }
    return troubles.stream().findFirst();
  }

  /// What the trouble of a piece means for its large object. Clients may delete segments.
  private static Kind ofWhole(Kind ofPiece, boolean isPart, boolean isOfSegment) {
    if (ofPiece == Kind.MISSING && !isPart) {
      return Kind.SEGMENT_MISSING;
    }
    Kind loss = isOfSegment ? Kind.SEGMENT_LOST : Kind.PART_LOST;
    return ofPiece.isDamage() ? loss : ofPiece;
  }

  private interface HeadCheck {
    Map<RecordHead, Kind> of(Collection<RecordHead> heads, Map<RecordName, RecordReplicas> stored)
        throws InterruptedException, ReplicaFault;
  }

  private Map<VersionAddress, Kind> byName(Collection<VersionAddress> versions, HeadCheck check)
      throws InterruptedException {
    Map<VersionAddress, Kind> troubles = new HashMap<>();
    for (var policy : Multimaps.index(versions, VersionAddress::policy).asMap().entrySet()) {
      PolicyRecords records = new PolicyRecords(devices, policy.getKey());
      for (List<VersionAddress> page : Iterables.partition(policy.getValue(), PAGE)) {
        Map<RecordName, VersionAddress> names = new HashMap<>();
        page.forEach(one -> names.put(records.name(one.path(), one.version()), one));
        try {
          byName(records, names.keySet(), check)
              .forEach((name, kind) -> troubles.put(requireNonNull(names.get(name)), kind));
        } catch (ReplicaFault silent) {
          page.forEach(one -> troubles.put(one, Kind.UNCHECKED));
        }
      }
    }
    return troubles;
  }

  private Map<RecordName, Kind> byName(
      PolicyRecords records, Set<RecordName> names, HeadCheck check)
      throws InterruptedException, ReplicaFault {
    Map<RecordName, RecordReplicas> stored = new HashMap<>(records.onPrimaries(names));
    stored.putAll(records.anywhere(names.stream().filter(n -> !hasBody(stored.get(n))).toList()));
    Collection<RecordHead> heads =
        records.heads(Collections2.filter(stored.values(), ReadabilityCheck::hasBody));
    Map<RecordHead, Kind> ofHeads = check.of(heads, stored);

    // A device may have found damage while it read a head or a body, so these get another look.
    Set<RecordName> suspects = new HashSet<>(names);
    heads.stream()
        .filter(head -> !ofHeads.containsKey(head))
        .forEach(h -> suspects.remove(h.record()));
    Map<RecordName, RecordReplicas> now = records.anywhere(suspects);
    Map<RecordName, Kind> troubles = new HashMap<>();
    unchanged(records, ofHeads).forEach((head, kind) -> troubles.put(head.record(), kind));
    for (RecordName name : suspects) {
      RecordReplicas record = now.get(name);
      if (!hasBody(record)) {
        boolean isLoss = record != null && record.newest().isLoss();
        troubles.put(name, isLoss ? Kind.LOST : unlessSilent(Kind.MISSING));
      }
    }
    return troubles;
  }

  private static boolean hasBody(@Nullable RecordReplicas record) {
    return record != null && !record.newest().deleted() && !record.newest().isLoss();
  }

  private Kind unlessSilent(Kind absence) {
    return absence.isDamage() && !devices.silent().isEmpty() ? Kind.UNCHECKED : absence;
  }

  private interface Check {
    Optional<Kind> of(RecordHead head) throws InterruptedException, ReplicaFault;
  }

  /// Checks heads one by one. One that fails holds up no other.
  private static Map<RecordHead, Kind> each(Collection<RecordHead> heads, Check check)
      throws InterruptedException {
    Map<RecordHead, Kind> found = new ConcurrentHashMap<>();
    FewAtOnce.each(
        heads,
        AT_ONCE,
        head -> {
          try {
            check.of(head).ifPresent(kind -> found.put(head, kind));
          } catch (ReplicaFault | Failure e) {
            LOG.info("{} cannot be checked: {}", head.path(), e.getMessage());
            found.put(head, Kind.UNCHECKED);
          }
        });
    return found;
  }

  /// The content of a version that was replaced meanwhile may be gone by right.
  private static Map<RecordHead, Kind> unchanged(
      PolicyRecords records, Map<RecordHead, Kind> troubles)
      throws InterruptedException, ReplicaFault {
    Collection<RecordReplicas> now =
        records.onPrimaries(troubles.keySet().stream().map(RecordHead::record).toList()).values();
    ListMultimap<RecordName, RecordHead> heads =
        Multimaps.index(
            records.allHeads(now.stream().filter(record -> !record.newest().isLoss()).toList()),
            RecordHead::record);
    return Maps.filterKeys(
        troubles,
        old ->
            heads.containsKey(old.record())
                && heads.get(old.record()).stream()
                    .allMatch(
                        head ->
                            !head.row().deleted()
                                && head.row().data().equals(old.row().data())
                                && head.coded().equals(old.coded())));
  }
}
