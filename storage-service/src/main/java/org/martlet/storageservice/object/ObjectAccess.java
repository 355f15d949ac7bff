package org.martlet.storageservice.object;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.Action;

/// Checks whether a caller may read or change an object, and finds its container.
///
/// - Errors: the caller's own exception if the right is missing; a [Failure] if there is no such
///   container.
/// - Threads: any; blocks if the container is not cached.
public final class ObjectAccess {
  private final InfoCache cache;
  private final VersionExpiry expiry;
  private final BiFunction<BucketImport, ContainerInfo, ReadThrough> sources;
  private final Missed missed;

  /// Hears of a mirror whose queue lacks a change.
  @FunctionalInterface
  public interface Missed {
    void by(QueueId queue) throws InterruptedException;
  }

  /// For a cluster that has not chosen what an expiry does to versions.
  public ObjectAccess(InfoCache cache) {
    this(cache, VersionExpiry.REMOVES);
  }

  public ObjectAccess(InfoCache cache, VersionExpiry expiry) {
    this(cache, expiry, (of, container) -> ReadThrough.NONE, queue -> {});
  }

  /// @param sources is asked only about attached buckets
  public ObjectAccess(
      InfoCache cache,
      VersionExpiry expiry,
      BiFunction<BucketImport, ContainerInfo, ReadThrough> sources,
      Missed missed) {
    this.missed = missed;
    this.cache = cache;
    this.expiry = expiry;
    this.sources = sources;
  }

  public ReadThrough sourceOf(ContainerInfo container) {
    Optional<BucketImport> attached = BucketImport.attachedTo(container);
    return attached.isPresent() ? sources.apply(attached.get(), container) : ReadThrough.NONE;
  }

  VersionExpiry expiry() {
    return expiry;
  }

  /// The effects of storing a new object with these attributes.
  public List<Effect> ofWrite(ObjectPath object, Headers attributes, ContainerInfo container) {
    return ObjectEffects.ofWrite(object, attributes, container, expiry);
  }

  /// Returns if the caller may give a new object the expiry in these attributes, or there is none.
  public void mustAllowExpiry(Caller caller, ObjectPath object, Headers attributes) {
    ContainerInfo container = cache.containerOf(object);
    allowed(caller, ObjectEffects.ofExpiry(object, attributes, container, expiry), container);
  }

  /// Returns if the caller may end the content of an object that was read, such as its segments.
  /// The container may keep it as a version, which would then give other bytes.
  public void mustAllowLoss(Caller caller, Found object) {
    ContainerInfo container = cache.containerOf(object.path());
    if (VersionExpiry.isKept(ContainerVersioning.of(container), object.head().version().isNull())) {
      caller.must(ObjectEffects.ofLoss(object.path(), object.attributes(), true), container);
    }
  }

  /// The container of an object, if the caller may store one with that name. This refuses a request
  /// early: what else the write does is judged when its attributes are known.
  public ContainerInfo writable(Caller caller, ObjectPath object) {
    return allowed(caller, Effect.of(Action.PUT_OBJECT, object).tentative());
  }

  /// The container of an object, if the caller may store one with these attributes.
  public ContainerInfo writable(Caller caller, ObjectPath object, Headers attributes) {
    ContainerInfo container = cache.containerOf(object);
    return allowed(caller, ofWrite(object, attributes, container), container);
  }

  /// The container of an object, if the caller may delete the object.
  public ContainerInfo deletable(Caller caller, ObjectPath object) {
    return allowed(caller, Effect.of(Action.DELETE_OBJECT, object));
  }

  /// The container of an object, if the caller may remove this version for good.
  public ContainerInfo removable(Caller caller, ObjectPath object, String version) {
    ContainerInfo container = cache.containerOf(object);
    return allowed(
        caller,
        List.of(ObjectEffects.on(Action.DELETE_OBJECT, object, Optional.of(version), container)),
        container);
  }

  /// The container that an effect concerns, if the caller may have the effect.
  public ContainerInfo allowed(Caller caller, Effect effect) {
    return allowed(caller, List.of(effect), cache.containerOf(effect.path()));
  }

  /// The same for several effects on a container that is known.
  public static ContainerInfo allowed(
      Caller caller, List<Effect> effects, ContainerInfo container) {
    for (Effect effect : effects) {
      caller.must(effect, container);
    }
    return existing(container);
  }

  /// The container of an object, without a check of rights.
  public ContainerInfo containerOf(ObjectPath object) {
    return cache.containerOf(object);
  }

  /// Looks at the container's lease again after a change. A mirror that has begun meanwhile has no
  /// entry for it, and its first walk may have passed the name.
  @CanIgnoreReturnValue
  ContainerInfo afterChange(ObjectTarget target) throws InterruptedException {
    ContainerInfo now = cache.containerOf(target.path());
    for (QueueId queue : target.events().missedIn(now, target.path())) {
      missed.by(queue);
    }
    return now;
  }

  /// The account of an object.
  public AccountInfo accountOf(ObjectPath object) {
    return cache.accountInfo(object.account());
  }

  private static ContainerInfo existing(ContainerInfo container) {
    if (!container.exists()) {
      throw new Failure(Failure.Plain.MISSING);
    }
    return container;
  }
}
