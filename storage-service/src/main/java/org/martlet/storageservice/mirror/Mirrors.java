package org.martlet.storageservice.mirror;

import com.google.common.base.Preconditions;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.hold.Holds;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds, changes and ends the mirrors of buckets. Every proxy knows a change when it returns. The
/// caller of this class checks the rights.
///
/// - Errors: a [Failure]; a [SourceFault] if a destination cannot be asked.
/// - Threads: any; blocks.
public final class Mirrors {
  public static final String ACCOUNT = ".mirrors";

  /// Has an empty object for each mirror, which is written before its setting.
  public static final String CONTAINER = "mirrors";

  private static final Logger LOG = LoggerFactory.getLogger(Mirrors.class);

  private final Containers containers;
  private final Mirroring mirroring;
  private final SmallObjects index;
  private final Holds holds;
  private final RandomGenerator random;

  public Mirrors(Mirroring mirroring, SmallObjects index, Holds holds, RandomGenerator random) {
    this.containers = mirroring.containers();
    this.mirroring = mirroring;
    this.index = index;
    this.holds = holds;
    this.random = random;
  }

  /// An entry in the list of all mirrors. Its mirror may have ended, or be about to begin.
  public record Listed(ObjectPath bucket, String id, Timestamp begun) {
    public static Listed of(ObjectPath bucket, Mirror mirror) {
      return new Listed(bucket, mirror.id(), mirror.begun());
    }

    public static Listed parse(String name) {
      String[] parts = name.split("/", -1);
      Preconditions.checkArgument(parts.length == 4, "not the name of a mirror: %s", name);
      return new Listed(
          ObjectPath.container(parts[0], parts[1]), parts[2], Timestamp.parse(parts[3]));
    }

    public String name() {
      return bucket.account() + "/" + bucket.container() + "/" + id + "/" + begun;
    }
  }

  /// Also the broken ones; none if the bucket is missing.
  public List<Mirror> of(ObjectPath bucket) {
    return containers.known(bucket).mirrors().all();
  }

  public Optional<Mirror> find(ObjectPath bucket, String id) {
    return containers.known(bucket).mirrors().find(id);
  }

  /// @param after a [Listed#name], or empty
  public List<Listed> list(String after, int limit) throws InterruptedException {
    return index.list("", after, limit).stream().map(Listed::parse).toList();
  }

  /// One of the mirrors that need a remote, for a message.
  public Optional<String> useOf(String remote) throws InterruptedException {
    return sendingTo(remote).keySet().stream()
        .findFirst()
        .map(one -> "the replication of " + one.bucket.account() + "/" + one.bucket.container());
  }

  /// The mirrors of bucket replication whose destinations are in a remote.
  public Map<Listed, Mirror> sendingTo(String remote) throws InterruptedException {
    Map<Listed, Mirror> found = new LinkedHashMap<>();
    for (List<Listed> page = list("", 1000);
        !page.isEmpty();
        page = list(page.getLast().name(), 1000)) {
      for (Listed entry : page) {
        find(entry.bucket, entry.id)
            .filter(mirror -> mirror.target().kind() != MirrorTarget.Kind.SWIFT)
            .filter(mirror -> mirror.target().remote().equals(remote))
            .ifPresent(mirror -> found.put(entry, mirror));
      }
    }
    return found;
  }

  /// Removes the entry of a mirror that has ended.
  public void forget(Listed entry) throws InterruptedException {
    index.delete(entry.name());
  }

  /// Replaces a bucket's mirrors of some kinds. One whose target stays keeps its id, and knows what
  /// it has sent.
  ///
  /// @param wanted their [MirrorRule#added] is set here
  @CanIgnoreReturnValue
  public List<Mirror> replace(
      Caller caller,
      ObjectPath bucket,
      Set<MirrorTarget.Kind> kinds,
      Map<MirrorTarget, List<MirrorRule>> wanted)
      throws SourceFault, InterruptedException {
    List<Mirror> before = containers.fresh(caller, bucket).mirrors().all();
    List<Mirror> ended =
        before.stream()
            .filter(old -> kinds.contains(old.target().kind()) && !wanted.containsKey(old.target()))
            .toList();
    List<Mirror> planned =
        plan(
            before.stream().filter(old -> !ended.contains(old)).toList(),
            wanted,
            Timestamp.of(caller.at()));
    Headers changes = new Headers();
    ended.forEach(mirror -> MirrorSettings.removal(mirror).forEach(changes::set));
    List<Mirror> opened = new ArrayList<>();
    try {
      for (Mirror mirror : planned) {
        opened.add(mirror.broken() ? mirror : open(caller, bucket, mirror));
        order(opened.getLast()).forEach(changes::set);
      }
    } catch (SourceFault | Failure refused) {
      for (Mirror mirror : opened) {
        if (before.stream().noneMatch(old -> old.id().equals(mirror.id()))) {
          ended(caller, bucket, mirror);
        }
      }
      throw refused;
    }
    if (!changes.names().isEmpty()) {
      containers.update(caller, bucket, changes);
    }
    for (Mirror mirror : ended) {
      ended(caller, bucket, mirror);
    }
    return opened;
  }

  private List<Mirror> plan(
      List<Mirror> kept, Map<MirrorTarget, List<MirrorRule>> wanted, Timestamp now) {
    Iterator<Integer> free =
        IntStream.range(0, Mirror.SLOTS)
            .filter(slot -> kept.stream().noneMatch(old -> old.slot() == slot))
            .iterator();
    List<Mirror> planned = new ArrayList<>();
    wanted.forEach(
        (target, rules) -> {
          Mirror mirror =
              kept.stream()
                  .filter(old -> old.target().equals(target))
                  .findAny()
                  .orElseGet(() -> create(target, free, now));
          List<MirrorRule> dated = rules.stream().map(new RuleDates(mirror, now)::dated).toList();
          planned.add(dated.equals(mirror.rules()) ? mirror : mirror.withRules(dated, now));
        });
    return planned;
  }

  private Mirror create(MirrorTarget target, Iterator<Integer> free, Timestamp now) {
    if (!free.hasNext()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "A bucket can be replicated to " + Mirror.SLOTS + " destinations at most.");
    }
    return new Mirror(
        HexFormat.of().toHexDigits(random.nextLong() >>> 1),
        free.next(),
        target,
        "",
        List.of(),
        now,
        now,
        0,
        false,
        Timestamp.ZERO);
  }

  private static Headers order(Mirror mirror) {
    try {
      return MirrorSettings.order(mirror);
    } catch (IllegalArgumentException tooLong) {
      throw new Failure(Failure.Kind.INVALID, String.valueOf(tooLong.getMessage()));
    }
  }

  private Mirror open(Caller caller, ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {
    boolean begins =
        find(bucket, mirror.id()).filter(old -> old.round() == mirror.round()).isEmpty();

    Mirror opened = mirror.withTargetId(mirroring.to(mirror).open(caller, bucket, mirror));
    if (begins) {
      holds.add(Hold.of(bucket, mirror, Timestamp.of(caller.at())));
    }
    index.write(Listed.of(bucket, mirror).name(), new byte[0], Optional.empty());
    return opened;
  }

  /// Ends a mirror, even if its destination does not answer.
  public void remove(Caller caller, ObjectPath bucket, Mirror mirror) throws InterruptedException {
    if (find(bucket, mirror.id()).isPresent()) {
      containers.update(caller, bucket, MirrorSettings.removal(mirror));
    }
    ended(caller, bucket, mirror);
  }

  private void ended(Caller caller, ObjectPath bucket, Mirror mirror) throws InterruptedException {
    release(caller, bucket, mirror);
    forget(Listed.of(bucket, mirror));
  }

  private void release(Caller caller, ObjectPath bucket, Mirror mirror)
      throws InterruptedException {
    try {
      mirroring.to(mirror).release(caller, bucket, mirror);
    } catch (SourceFault | Failure away) {
      LOG.warn(
          "{} was not told that the mirror {} has stopped: {}",
          mirror.target(),
          mirror.id(),
          away.getMessage());
    }
  }

  /// Stops a mirror until a [#resync].
  public void breakOff(Caller caller, ObjectPath bucket, Mirror mirror)
      throws InterruptedException {
    containers.update(
        caller,
        bucket,
        MirrorSettings.state(mirror.withProgress(mirror.round(), true, mirror.completeUntil())));
    release(caller, bucket, mirror);
  }

  /// Lets a mirror forget what it has sent, and to which bucket of that name. A walk then sends all
  /// again, also what the destination has removed.
  @CanIgnoreReturnValue
  public Mirror resync(Caller caller, ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {
    Mirror next =
        open(
            caller,
            bucket,
            mirror.withTargetId("").withProgress(mirror.round() + 1, false, Timestamp.ZERO));
    Headers changes = MirrorSettings.state(next);
    if (!next.targetId().equals(mirror.targetId())) {
      order(next).forEach(changes::set);
    }
    containers.update(caller, bucket, changes);
    return next;
  }

  /// Sets [Mirror#completeUntil]. It does not count if the mirror has been resynced meanwhile.
  public void advance(Caller caller, ObjectPath bucket, Mirror mirror, Timestamp until)
      throws InterruptedException {
    if (until.isAfter(mirror.begun())) {
      holds.add(Hold.of(bucket, mirror, until));
    }
    containers.update(
        caller,
        bucket,
        MirrorSettings.progress(mirror.withProgress(mirror.round(), mirror.broken(), until)));
  }
}
