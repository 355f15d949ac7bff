package org.martlet.storageservice.object;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects.NewObject;

/// The Object Lock configuration of a container: its objects' versions can be locked. Neither this
/// nor versioning can be turned off again.
///
/// @param standard the default retention of new objects; empty for none
public record ObjectLockConfiguration(Optional<Period> standard) {
  private static final String ENABLED = "ENABLED";

  /// @param count number of days or years
  public record Period(boolean isCompliance, int count, boolean isInYears) {
    private static Optional<Period> parse(String stored) {
      if (!stored.matches("(COMPLIANCE|GOVERNANCE) [0-9]{1,5} (DAYS|YEARS)")) {
        return Optional.empty();
      }
      String[] words = stored.split(" ", 3);
      return Optional.of(
          new Period(
              words[0].equals("COMPLIANCE"), Integer.parseInt(words[1]), words[2].equals("YEARS")));
    }

    private String stored() {
      return "%s %d %s"
          .formatted(
              isCompliance ? "COMPLIANCE" : "GOVERNANCE", count, isInYears ? "YEARS" : "DAYS");
    }

    private Retention from(Instant now) {
      var begin = now.atOffset(ZoneOffset.UTC);
      var end = isInYears ? begin.plusYears(count) : begin.plusDays(count);
      return new Retention(isCompliance, end.toEpochSecond() + 1);
    }
  }

  /// A container's object lock; empty if nothing can be locked there.
  public static Optional<ObjectLockConfiguration> of(ContainerInfo container) {
    return Optional.ofNullable(container.header(ListingAttributes.OBJECT_LOCK))
        .map(stored -> new ObjectLockConfiguration(Period.parse(stored)));
  }

  /// Adds the attributes that set a container's object lock.
  public void addTo(Headers attributes) {
    attributes.set(ListingAttributes.OBJECT_LOCK, standard.map(Period::stored).orElse(ENABLED));
  }

  /// Adds a lock to a new object.
  ///
  /// @param attributes of the new object
  public static void begin(Optional<Retention> retention, boolean isHeld, Headers attributes) {
    retention.ifPresent(wanted -> attributes.set(Attributes.ASKED_RETENTION, wanted.stored()));
    if (isHeld) {
      attributes.set(Attributes.ASKED_LEGAL_HOLD, "ON");
    }
  }

  static boolean asksForRetention(Headers attributes) {
    return attributes.contains(Attributes.ASKED_RETENTION);
  }

  static boolean asksForHold(Headers attributes) {
    return attributes.contains(Attributes.ASKED_LEGAL_HOLD);
  }

  /// The retention of an object that was read.
  public static Optional<Retention> retentionIn(Headers attributes) {
    return Retention.parse(ObjectHead.of(attributes).register(Register.RETENTION));
  }

  /// Whether an object that was read has a legal hold; empty if it was never set or removed.
  public static Optional<Boolean> holdIn(Headers attributes) {
    ObjectHead head = ObjectHead.of(attributes);
    return head.has(Register.LEGAL_HOLD)
        ? Optional.of(head.register(Register.LEGAL_HOLD).equals("ON"))
        : Optional.empty();
  }

  /// Whether an object that was read has a legal hold, or a retention that has not ended.
  public static boolean isLocked(Headers attributes, Instant now) {
    return holdIn(attributes).orElse(false)
        || retentionIn(attributes).filter(kept -> kept.until() > now.getEpochSecond()).isPresent();
  }

  /// The object with the lock that it asks for, or the default one.
  ///
  /// @throws Failure `INVALID` for an object that would lose its content in spite of a lock
  NewObject locked(NewObject object, Instant now) {
    Headers attributes = object.attributes().copy();
    mustLast(attributes);
    Retention.parse(attributes.getOr(Attributes.ASKED_RETENTION, ""))
        .or(() -> standard.map(period -> period.from(now)))
        .ifPresent(retention -> attributes.set(Register.RETENTION.header(), retention.stored()));
    if (attributes.contains(Attributes.ASKED_LEGAL_HOLD)) {
      attributes.set(Register.LEGAL_HOLD.header(), "ON");
    }
    attributes.remove(Attributes.ASKED_RETENTION).remove(Attributes.ASKED_LEGAL_HOLD);
    return object.with(attributes, object.etag());
  }

  /// Refuses objects made from segments that users can delete. Parts of uploads exist as long as
  /// their object.
  public static void mustLast(Headers attributes) {
    refuseExpiry(attributes);
    boolean isOfSegments =
        attributes.contains(Attributes.SLO_FLAG) && !Attributes.isMadeOfParts(attributes);
    if (isOfSegments
        || !attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty()
        || attributes.contains(Attributes.SYMLINK_TARGET)) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The container has Object Lock, which cannot protect other objects: no static or dynamic"
              + " large objects and no symlinks can be stored in it. Use an S3 multipart upload.");
    }
  }

  /// @throws Failure `INVALID` if the attributes would let an object expire, or show others in its
  ///     place
  static void refuseChange(Headers attributes) {
    refuseExpiry(attributes);
    if (!attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The container has Object Lock: its objects cannot be made dynamic large objects.");
    }
  }

  /// @throws Failure `INVALID` if the attributes let an object expire
  private static void refuseExpiry(Headers attributes) {
    if (!attributes.getOr(Attributes.DELETE_AT, "").isEmpty()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The container has Object Lock: its objects cannot have X-Delete-At or X-Delete-After.");
    }
  }
}
