package org.martlet.storageservice.container;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.model.ObjectPath;

/// Ends an operation with an error. Each API has its own answer for each kind.
///
/// It has no stack trace: the cause is the request or the servers, not a bug.
public sealed class Failure extends RuntimeException
    permits UnreadCopyFailure,
        DeletedContainerFailure,
        ConditionFailure,
        CustomerKeyFailure,
        DigestFailure,
        EndedUploadFailure,
        FragmentsAway,
        ImportFailure,
        KeyFailure,
        MemoryFailure,
        SegmentFailure,
        SizeFailure,
        StorageClassFailure,
        SymlinkFailure {
  private static final long serialVersionUID = 1;

  private final Kind kind;
  private final @Nullable String text;
  private final transient @Nullable ObjectPath where;
  private final @Nullable String marker;

  /// Why an operation failed.
  public enum Kind {
    /// The request makes no sense.
    INVALID,
    /// There is no such account, container or object.
    MISSING,
    /// The account was deleted, and its content is still being removed.
    GONE,
    /// The caller lacks a right to something that the operation needs.
    DENIED,
    /// The current state does not allow it: a container with objects, another policy, a broken
    /// link.
    CONFLICT,
    /// A condition of the request does not hold.
    CONDITION,
    /// Somebody else wrote under the same name at the same time. A later attempt may succeed.
    RIVAL,
    /// The object is larger than allowed.
    TOO_LARGE,
    /// The object exceeds a quota of the container or the account.
    OVER_QUOTA,
    /// The body does not have the announced digest.
    WRONG_DIGEST,
    /// The client stopped sending.
    CLIENT_TOO_SLOW,
    /// The client disconnected.
    CLIENT_GONE,
    /// Too few servers agreed or answered. A later attempt may succeed.
    UNAVAILABLE,
    /// The disks are full.
    FULL,

    /// The devices have an old format that cannot store it.
    OLD_FORMAT
  }

  public Failure(Kind kind) {
    this(kind, null);
  }

  /// @param text for the client: what, where, what to do; null if the kind says everything
  public Failure(Kind kind, @Nullable String text) {
    this(kind, text, null);
  }

  Failure(Kind kind, @Nullable String text, @Nullable ObjectPath where) {
    this(kind, text, where, null);
  }

  private Failure(
      Kind kind, @Nullable String text, @Nullable ObjectPath where, @Nullable String marker) {
    super(text == null ? kind.name() : kind + ": " + text, null, false, false);
    this.kind = kind;
    this.text = text;
    this.where = where;
    this.marker = marker;
  }

  /// `MISSING`, because the current version is a delete marker.
  ///
  /// @param marker the marker's version
  public static Failure deleted(String marker) {
    return new Failure(Kind.MISSING, null, null, marker);
  }

  /// `FULL`, with what the client can do.
  public static Failure full() {
    return new Failure(
        Kind.FULL,
        "There is not enough space: the cluster's disks are full."
            + " Delete objects, or ask its operator to add disks.");
  }

  /// The failure for a status on which storage servers agreed.
  public static Failure ofStatus(int status) {
    if (status == 507) {
      return full();
    }
    if (status == 501) {
      return new Failure(
          Kind.OLD_FORMAT,
          "The cluster's devices have an older disk format, which cannot store this."
              + " The cluster's operator can change that with 'martlet finalize'.");
    }
    return new Failure(
        switch (status) {
          case 400 -> Kind.INVALID;
          case 404 -> Kind.MISSING;
          case 410 -> Kind.GONE;
          case 408 -> Kind.CLIENT_TOO_SLOW;
          case 409 -> Kind.CONFLICT;
          case 412 -> Kind.CONDITION;
          case 413 -> Kind.TOO_LARGE;
          case 422 -> Kind.WRONG_DIGEST;
          case 499 -> Kind.CLIENT_GONE;
          default -> Kind.UNAVAILABLE;
        });
  }

  /// The failure for a change that the primaries have not confirmed.
  public static Failure of(Refusal refusal) {
    return switch (refusal.reason()) {
      case LOCKED ->
          new Failure(Kind.DENIED, "Access Denied because object protected by object lock.");
      case MISSING -> new Failure(Kind.MISSING);
      case RIVAL -> new Failure(Kind.RIVAL);
      case UNAVAILABLE -> new Failure(Kind.UNAVAILABLE);
      case FULL -> full();
      case OLD_FORMAT -> ofStatus(501);
      case OLD_SERVERS ->
          new Failure(
              Kind.UNAVAILABLE, "Object Lock needs storage servers that are all of this release.");
    };
  }

  /// Work that waits for the cluster.
  @FunctionalInterface
  public interface Blocking<T> {
    T get() throws InterruptedException;
  }

  /// For callers that cannot pass an interruption on: the thread keeps its flag, and the work fails
  /// as `UNAVAILABLE`.
  public static <T> T ifInterrupted(Blocking<T> work) {
    try {
      return work.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure(Kind.UNAVAILABLE);
    }
  }

  public Kind kind() {
    return kind;
  }

  public @Nullable String text() {
    return text;
  }

  /// The same failure, for a name to which a link led.
  public Failure at(ObjectPath path) {
    return new Failure(kind, text, path);
  }

  /// The name that the failure is about, if a link led there.
  public Optional<ObjectPath> where() {
    return Optional.ofNullable(where);
  }

  /// The version of the delete marker that replaces the object, if there is one.
  public Optional<String> marker() {
    return Optional.ofNullable(marker);
  }
}
