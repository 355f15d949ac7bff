package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.seal.Encryption;

/// The records of one name at one site. They merge as on devices, so a write that should not be
/// sent does its harm.
final class MemoryName implements NameRecords, NameWrites, NamePast {
  private static final Comparator<Stamped> LATER =
      Comparator.comparing(Stamped::clock).thenComparing(Stamped::value);

  static final class Held {
    final VersionId id;
    final VersionState.Kind kind;
    final Timestamp clock;
    final Headers data = new Headers();
    final Map<Register, Stamped> registers = new EnumMap<>(Register.class);
    Headers metadata = new Headers();
    Timestamp modified;

    Held(VersionId id, VersionState.Kind kind, Timestamp clock) {
      this.id = id;
      this.kind = kind;
      this.clock = clock;
      this.modified = clock;
    }

    boolean exists() {
      return kind != VersionState.Kind.REMOVED;
    }

    Timestamp place() {
      return id.isNull() ? clock : id.moment();
    }
  }

  final NavigableMap<VersionId, Held> records =
      new TreeMap<>(Comparator.comparing(VersionId::moment));

  /// The entries for its mirror.
  final List<Optional<VersionId>> queue = new ArrayList<>();

  /// Versions that have come again after their removal here.
  final Set<VersionId> resurrected = new HashSet<>();

  /// The clock of each removal, also after its tombstone is gone.
  final Map<VersionId, Timestamp> removed = new HashMap<>();

  final InstantSource clock;
  int reads;
  int writes;

  /// Runs before each request of a mirror. It may do anything, or throw.
  Runnable meanwhile = () -> {};

  final Set<Choice> earlierChoices = new HashSet<>();
  private final Map<String, VersionId> pins = new HashMap<>();
  private final Map<VersionId, String> foreignIds = new HashMap<>();
  private Stamped choice = new Stamped(Timestamp.ZERO, "null");
  private Timestamp latest = Timestamp.ZERO;

  /// Two sites may write in the same millisecond.
  private final int salt;

  MemoryName(InstantSource clock, int salt) {
    this.salt = salt;
    this.clock = clock;
  }

  /// For a client's change.
  Timestamp next(boolean isLockable) {
    long ticks = Math.max(Timestamp.of(clock.instant()).ticks(), latest.ticks() + 1);
    latest =
        new Timestamp(
            ticks,
            LockableVersion.offset(
                Long.hashCode(clock.millis() * 31 + ticks + 2L * salt) | 1, isLockable));
    return latest;
  }

  /// Newest first.
  List<VersionId> versions() {
    return listed().map(held -> held.id).toList();
  }

  private Stream<Held> listed() {
    return records.values().stream()
        .filter(Held::exists)
        .sorted(Comparator.comparing(Held::place).reversed());
  }

  ObjectHead current() {
    Held chosen = records.get(VersionId.parse(choice.value()));
    return head(
        listed()
            .findFirst()
            .map(
                newest ->
                    chosen != null && chosen.exists() && choice.clock().isAfter(newest.place())
                        ? chosen.id
                        : newest.id)
            .orElse(VersionId.NULL));
  }

  /// What a GET finds.
  Optional<VersionId> shown() {
    return Optional.of(current()).filter(ObjectHead::isLive).map(ObjectHead::version);
  }

  ObjectHead head(VersionId version) {
    Held held = records.get(version);
    if (held == null) {
      return ObjectHead.UNKNOWN;
    }
    Headers all =
        held.data
            .copy()
            .addAll(held.metadata)
            .set(BackendHeaders.DATA_TIMESTAMP, held.clock.internal())
            .set(BackendHeaders.STORED_TIMESTAMP, held.modified.internal())
            .set(BackendHeaders.TIMESTAMP, held.modified.normal())
            .set(BackendHeaders.OBJECT_VERSION, version.toString());
    if (held.exists()) {
      all.set(BackendHeaders.MADE_CURRENT, choice.clock().internal());
    }
    if (held.kind == VersionState.Kind.MARKER) {
      all.set(BackendHeaders.DELETE_MARKER, "true");
    }
    held.registers.forEach(
        (kind, set) ->
            all.set(kind.header(), set.value()).set(kind.clockHeader(), set.clock().internal()));
    return ObjectHead.of(all);
  }

  void put(VersionId version, Timestamp at, String etag, Headers attributes) {
    Held held = new Held(version, VersionState.Kind.BODY, at);
    held.data
        .set("ETag", etag)
        .set("Content-Length", 0)
        .addAll(attributes.copy().removeIf(name -> !Attributes.kind(name).isKeptByPost()));
    held.metadata = attributes.copy().removeIf(name -> !VersionContent.isMetadata(name));
    Register.in(attributes)
        .forEach(
            (kind, value) -> {
              if (!value.isEmpty()) {
                held.registers.put(kind, new Stamped(at, value));
              }
            });
    merge(held);
  }

  void merge(Held held) {
    Held old = records.get(held.id);
    if (old == null || LATER.compare(rank(held), rank(old)) > 0) {
      records.put(held.id, held);
      if (!held.exists()) {
        removed.put(held.id, held.clock);
      } else if (removed.containsKey(held.id)) {
        resurrected.add(held.id);
      }
      changed(Optional.of(held.id), held.clock);
    }
  }

  private static Stamped rank(Held held) {
    return new Stamped(held.clock, held.data.getOr("ETag", "tombstones win"));
  }

  void replaceMetadata(VersionId version, Timestamp at, Headers metadata) {
    Held held = live(version);
    if (at.isAfter(held.modified)) {
      held.modified = at;
      held.metadata = metadata;
      changed(Optional.of(version), at);
    }
  }

  void register(VersionId version, Register kind, Stamped value) {
    Stamped old = live(version).registers.get(kind);
    if (old == null || LATER.compare(value, old) > 0) {
      live(version).registers.put(kind, value);
      writes++;
      if (Register.OF_CLIENTS.contains(kind)) {
        changed(Optional.of(version), value.clock());
      }
    }
  }

  void makeCurrent(VersionId version, Timestamp at) {
    Stamped wanted = new Stamped(at, version.toString());
    if (LATER.compare(wanted, choice) > 0) {
      choice = wanted;
      changed(Optional.empty(), at);
    }
  }

  boolean isLocked(VersionId version) {
    return ObjectLockConfiguration.isLocked(head(version).attributes(), clock.instant());
  }

  private void changed(Optional<VersionId> version, Timestamp at) {
    writes++;
    queue.add(version);
    latest = Timestamp.max(latest, at);
  }

  private Held live(VersionId version) {
    return Optional.ofNullable(records.get(version))
        .filter(held -> held.kind == VersionState.Kind.BODY)
        .orElseThrow(() -> new Failure(Failure.Plain.MISSING));
  }

  @Override
  public ObjectHead look(Optional<VersionId> version) {
    meanwhile.run();
    reads++;
    return version.map(this::head).orElseGet(this::current);
  }

  @Override
  public VersionState describe(VersionId version, ObjectHead seen) {
    VersionState state = VersionState.of(version, seen, Encryption.NONE);
    return seen.isMarker() ? state.withForeignId(foreignIds.getOrDefault(version, "")) : state;
  }

  /// As clients see them, newest first.
  List<String> ids() {
    return versions().stream().map(id -> foreignIds.getOrDefault(id, id.toString())).toList();
  }

  void pin(VersionState state) {
    if (!state.foreignId().isEmpty()) {
      pins.put(state.foreignId(), state.version());
      foreignIds.put(state.version(), state.foreignId());
    }
  }

  @Override
  public void alias(VersionId there, VersionId here) {
    pins.put(there.toString(), here);
  }

  @Override
  public Optional<VersionId> named(String id) {
    Optional<VersionId> own = Optional.ofNullable(ObjectHead.parseClock(id)).map(VersionId::new);
    return own.filter(versions()::contains)
        .or(() -> Optional.ofNullable(pins.get(id)))
        .or(() -> own);
  }

  @Override
  public void remember(Choice earlier) {
    writes += earlierChoices.add(earlier) ? 1 : 0;
  }

  @Override
  public List<Choice> choices() {
    return Stream.concat(
            earlierChoices.stream(),
            Stream.of(new Choice(choice.clock(), VersionId.parse(choice.value()).moment())))
        .filter(made -> made.at().isAfter(Timestamp.ZERO))
        .distinct()
        .sorted(Comparator.comparing(Choice::at))
        .toList();
  }

  @Override
  public boolean isListed(VersionId version, Timestamp written) {
    ObjectHead head = look(Optional.of(version));
    return Sighting.exists(head) && (!version.isNull() || head.data().ticks() == written.ticks());
  }

  @Override
  public Optional<VersionId> bodyBelow(VersionId version) {
    reads++;
    Timestamp place = version.isNull() ? head(version).data() : version.moment();
    return listed()
        .filter(held -> place.isAfter(held.place()))
        .findFirst()
        .filter(held -> held.kind == VersionState.Kind.BODY)
        .map(held -> held.id);
  }

  @Override
  public Body open(VersionId version) {
    meanwhile.run();
    live(version);
    return Body.empty();
  }

  @Override
  public List<ManifestEntry.Segment> parts(VersionId version) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Body openPart(ManifestEntry.Segment part) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void note(Mirror mirror, ObjectHead seen, SentNote note) {
    set(seen, mirror.register(), new Stamped(SentNote.clockFor(mirror, seen), note.text(mirror)));
  }

  @Override
  public void mark(VersionState marker) {
    meanwhile.run();
    pin(marker);
    merge(new Held(marker.version(), VersionState.Kind.MARKER, marker.clock()));
  }

  @Override
  public void remove(VersionId version, Timestamp at, boolean leavesMarker) {
    meanwhile.run();
    if (version.isLockable() && isLocked(live(version).id)) {
      throw new Failure(Failure.Plain.DENIED);
    }
    merge(
        new Held(
            version,
            leavesMarker ? VersionState.Kind.MARKER : VersionState.Kind.REMOVED,
            version.isLockable() ? next(false) : at));
  }

  @Override
  public void choose(VersionId version, Timestamp at) {
    meanwhile.run();
    makeCurrent(version, at);
  }

  @Override
  public void post(VersionId version, VersionContent content) {
    meanwhile.run();
    replaceMetadata(version, content.modified(), content.fields());
  }

  @Override
  public void set(ObjectHead body, Register kind, Stamped value) {
    meanwhile.run();
    register(body.version(), kind, value);
  }

  @Override
  public void decide(VersionId version, Function<ObjectHead, Map<Register, String>> change) {
    meanwhile.run();
    Timestamp at = next(false);
    change
        .apply(head(live(version).id))
        .forEach((kind, value) -> register(version, kind, new Stamped(at, value)));
  }

  @Override
  public void displace(ObjectHead body, Timestamp now) {
    set(body, Register.DISPLACED, new Stamped(now, "True"));
  }
}
