package org.martlet.jobs.fsck;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Collections2;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PacedBody;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.large.ManifestNames;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;

/// Checks what live records refer to: their fragments, and the parts or segments of manifests. It
/// needs no keys, because devices verify the stored bytes as they send them.
record ContentCheck(Turn turn) {
  private static final Reading STORED =
      Reading.content()
          .withoutKeys()
          .asStored(Reading.Reference.MANIFEST)
          .asStored(Reading.Reference.SYMLINK);

  /// The gravest trouble of each head that has any.
  Map<RecordHead, Kind> of(Collection<RecordHead> heads, Map<RecordName, RecordReplicas> stored)
      throws InterruptedException, ReplicaFault {
    FragmentCheck fragments = new FragmentCheck(turn);
    Map<RecordHead, Kind> troubles = new HashMap<>();
    BiConsumer<RecordHead, Kind> note =
        (head, kind) -> troubles.merge(head, kind, Comparators::min);
    if (turn.order().bytes()) {
      Turn.each(heads, head -> readAll(head, requireNonNull(stored.get(head.record())), fragments))
          .forEach(note);
    }
    fragments.of(heads).forEach(note);
    Turn.each(heads.stream().filter(RecordHead::manifest).toList(), this::manifest).forEach(note);
    return troubles;
  }

  private Optional<Kind> readAll(RecordHead head, RecordReplicas record, FragmentCheck fragments)
      throws InterruptedException, ReplicaFault {
    long replicas = 0;
    for (RingDevice holder : record.holders()) {
      DeviceCalls calls = turn.devices().calls(holder);
      replicas +=
          isSound(
                  () ->
                      Optional.of(
                          calls
                              .successful(
                                  calls.get(
                                      "/replication/record?policy="
                                          + head.row().policy()
                                          + "&hash="
                                          + head.record()))
                              .body()))
              ? 1
              : 0;
    }
    boolean isWhole = replicas == record.holders().size();
    boolean isReadable = replicas > 0;
    if (head.coded().isPresent()) {
      CodedBody body = CodedBody.parse(head.coded().get());
      Set<Integer> sound = new HashSet<>();
      for (FragmentCheck.Located one :
          fragments.locate(body.policy(), List.of(head), true).values()) {
        if (isSound(
            () ->
                new HttpDeviceFragments(turn.devices().calls(one.device()))
                    .read(body.policy(), one.name()))) {
          sound.add(one.name().index());
        } else {
          isWhole = false;
        }
      }
      isReadable &= sound.size() >= body.scheme().data();
    }
    return !isReadable
        ? Optional.of(Kind.UNCHECKED)
        : isWhole ? Optional.empty() : Optional.of(Kind.DEGRADED);
  }

  private interface Source {
    Optional<Body> open() throws ReplicaFault;
  }

  /// A device that finds damage breaks the body off, and asks for its repair.
  private boolean isSound(Source source) throws InterruptedException {
    try {
      Optional<Body> body = source.open();
      if (body.isPresent()) {
        try (InputStream bytes =
            new BlockingBody(new PacedBody(body.get(), turn.budget())).stream()) {
          turn.tally().read(ByteStreams.exhaust(bytes));
        }
      }
      return body.isPresent();
    } catch (ReplicaFault | IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return false;
    }
  }

  private Optional<Kind> manifest(RecordHead head) throws InterruptedException, ReplicaFault {
    Optional<Found> manifest = read(head.path(), STORED.withVersion(head.version()));
    if (manifest.isEmpty() || !manifest.get().head().data().equals(head.row().data())) {
      manifest.ifPresent(Found::discard);
      return Optional.empty();
    }
    Set<ObjectPath> names = ManifestNames.pathsIn(manifest.get());
    if (!Attributes.isMadeOfParts(manifest.get().attributes())) {
      return Turn.each(names, this::segment).values().stream().min(Comparator.naturalOrder());
    }
    List<Kind> troubles = new ArrayList<>();
    for (List<ObjectPath> page : Iterables.partition(names, RecordHead.MAX_ASKED)) {
      troubles.addAll(parts(page));
    }
    return troubles.stream().min(Comparator.naturalOrder());
  }

  private Optional<Kind> segment(ObjectPath path) throws InterruptedException {
    Optional<Found> found = read(path, STORED.withBody(false));
    found.ifPresent(Found::discard);
    return found.isPresent() ? Optional.empty() : Optional.of(Kind.SEGMENT_MISSING);
  }

  /// Empty also for a lost object, which is reported under its own name.
  private Optional<Found> read(ObjectPath path, Reading how) throws InterruptedException {
    try {
      return Optional.of(turn.service().layers().stored().read(turn.caller(), path, how));
    } catch (Failure e) {
      if (e.kind() == Failure.Kind.MISSING
          || e.kind() == Failure.Kind.GONE
          || e instanceof LostFailure) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Collection<Kind> parts(List<ObjectPath> parts) throws InterruptedException, ReplicaFault {
    PolicyRecords records = turn.records(UploadNames.policyOfParts(parts.getFirst()).orElse(0));
    List<RecordName> names =
        parts.stream().map(part -> records.name(part, VersionId.NULL)).toList();
    Map<RecordName, RecordReplicas> stored = records.onPrimaries(names);
    Collection<RecordHead> heads =
        records.heads(Collections2.filter(stored.values(), ContentCheck::hasBody));
    Map<RecordHead, Kind> troubles = of(heads, stored);
    if (heads.size() == names.size() && troubles.isEmpty()) {
      return List.of();
    }
    return Collections2.filter(records.anywhere(names).values(), ContentCheck::hasBody).size()
            < names.size()
        ? List.of(Kind.PART_LOST)
        : unchanged(records, troubles).values();
  }

  private static boolean hasBody(RecordReplicas record) {
    return !record.newest().deleted() && !record.newest().isLoss();
  }

  /// The content of a version that was replaced meanwhile may be gone by right. Rows name losses.
  static Map<RecordHead, Kind> unchanged(PolicyRecords records, Map<RecordHead, Kind> troubles)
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
