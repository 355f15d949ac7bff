package org.martlet.storageservice;

import com.google.common.base.Strings;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;

/// Stores small objects in one container of an account that belongs to the cluster. The first write
/// creates both.
public final class ContainerObjects implements SmallObjects {
  private static final String TYPE = "application/json";

  /// The last time with ten digits: devices compare times as texts.
  private static final long LAST_SECOND = 9_999_999_999L;

  /// Marks are settings of the container, so its lease covers them.
  private static final List<String> MARKS =
      IntStream.range(0, 16).mapToObj(n -> "X-Container-Sysmeta-Change-Mark-" + n).toList();

  private final Objects objects;
  private final Containers containers;
  private final ObjectPath container;
  private final InstantSource clock;
  private final int maxBytes;
  private final Optional<SurvivingReplica> survivor;
  private final Predicate<ObjectPath> isAbsent;

  /// @param container in an account that begins with a dot; clients cannot reach such accounts
  /// @param maxBytes of one object
  /// @param survivor for [#readFromEither]
  /// @param isAbsent whether a container is certainly missing
  public ContainerObjects(
      Objects objects,
      Containers containers,
      ObjectPath container,
      InstantSource clock,
      int maxBytes,
      Optional<SurvivingReplica> survivor,
      Predicate<ObjectPath> isAbsent) {
    if (!container.account().startsWith(".")) {
      throw new IllegalArgumentException("clients may reach the account " + container.account());
    }
    this.objects = objects;
    this.containers = containers;
    this.container = container;
    this.survivor = survivor;
    this.isAbsent = isAbsent;
    this.clock = clock;
    this.maxBytes = maxBytes;
  }

  private ObjectPath path(String name) {
    return ObjectPath.object(container.account(), String.valueOf(container.container()), name);
  }

  private Caller itself() {
    return new ClusterCaller("-", clock.instant());
  }

  @Override
  public void create() throws InterruptedException {
    if (!containers.info(container).exists()) {
      containers.putOwn(itself(), container, new Headers(), OptionalInt.empty());
    }
  }

  @Override
  public Optional<byte[]> read(String name) throws InterruptedException {
    return read(name, Reading.Consistency.NEWEST);
  }

  @Override
  public Optional<byte[]> readLasting(String name) throws InterruptedException {
    return read(name, Reading.Consistency.LASTING);
  }

  private Optional<byte[]> read(String name, Reading.Consistency consistency)
      throws InterruptedException {
    if (isAbsent.test(container)) {
      return Optional.empty();
    }
    Found found;
    try {
      found = objects.read(itself(), path(name), Reading.content().with(consistency));
    } catch (LostFailure lost) {
      throw LostFailure.ofOwnObject();
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Optional.empty();
      }
      throw failure;
    }
    try {
      return Optional.of(new BlockingBody(found.body()).readAll(maxBytes));
    } catch (HttpFault e) {
      throw Failure.unavailable("one of the cluster's own objects broke off", e);
    }
  }

  @Override
  public Optional<byte[]> readFromEither(String name) throws InterruptedException {
    try {
      return read(name);
    } catch (LostFailure lost) {
      throw lost;
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.UNAVAILABLE || survivor.isEmpty()) {
        throw failure;
      }
      return survivor.get().read(path(name), maxBytes);
    }
  }

  @Override
  public void write(String name, byte[] content, Optional<Instant> until)
      throws InterruptedException {
    write(itself(), name, content, until, Optional.empty());
  }

  @Override
  public boolean replace(
      String name, Optional<byte[]> known, byte[] content, Optional<Instant> until)
      throws InterruptedException {
    WriteCondition unchanged =
        known.map(Md5::hex).map(WriteCondition::is).orElse(WriteCondition.ABSENT);
    // Rivals with the same content all get what they want.
    Caller caller = new ClusterCaller(Md5.hex(content), clock.instant());
    try {
      write(caller, name, content, until, Optional.of(unchanged));
      return true;
    } catch (Failure failure) {
      return switch (failure.kind()) {
        case CONDITION, MISSING, RIVAL -> false;
        default -> throw failure;
      };
    }
  }

  private void write(
      Caller caller,
      String name,
      byte[] content,
      Optional<Instant> until,
      Optional<WriteCondition> condition)
      throws InterruptedException {
    if (content.length > maxBytes) {
      throw new Failure(Failure.Plain.TOO_LARGE);
    }
    create();
    Headers attributes = Headers.of("Content-Type", TYPE);
    until.ifPresent(
        end ->
            attributes.set(
                Attributes.DELETE_AT,
                String.format(Locale.ROOT, "%010d", Math.min(end.getEpochSecond(), LAST_SECOND))));
    NewObject object = new NewObject(attributes, Optional.empty()).onlyIf(condition);
    objects.write(caller, path(name), object, Body.of(content));
  }

  @Override
  public boolean delete(String name) throws InterruptedException {
    try {
      objects.delete(itself(), path(name));
      return true;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public List<String> list(String prefix, String after, int limit) throws InterruptedException {
    if (isAbsent.test(container)) {
      return List.of();
    }
    ListingPart part = ListingPart.first(limit).withPrefix(prefix).after(after);
    return ContainerUploads.list(containers, itself(), container, part).stream()
        .map(ListedRow::name)
        .toList();
  }

  @Override
  public String mark(String name) {
    ContainerInfo info = containers.info(container);
    String mark = info.header(markOf(name));
    // No mark means that the name was never used, unless the marks were lost.
    return mark != null ? mark : Strings.nullToEmpty(info.header(ListingAttributes.SETTINGS_LOST));
  }

  @Override
  public boolean isStrong() {
    return containers.areOwnStrong();
  }

  @Override
  public void changeMarks(Collection<String> names) throws InterruptedException {
    Headers marks = new Headers();
    String mark = UUID.randomUUID().toString();
    names.forEach(name -> marks.set(markOf(name), mark));
    containers.putOwn(itself(), container, marks, OptionalInt.empty());
  }

  private static String markOf(String name) {
    return MARKS.get(Math.floorMod(name.hashCode(), MARKS.size()));
  }
}
