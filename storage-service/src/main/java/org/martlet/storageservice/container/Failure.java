package org.martlet.storageservice.container;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.model.ObjectPath;

/// Ends an operation with an error. Each API has its own answer for each kind.
///
/// It has no stack trace: the cause is the request or the servers, not a bug.
public sealed class Failure extends RuntimeException
    permits ClearMetadataFailure,
        UnreadCopyFailure,
        DeletedContainerFailure,
        ConditionFailure,
        CustomerKeyFailure,
        DigestFailure,
        EndedUploadFailure,
        FragmentsAway,
        ImportFailure,
        KeyFailure,
        LostFailure,
        MemoryFailure,
        SegmentFailure,
        SizeFailure,
        StorageClassFailure,
        SymlinkFailure {
  private static final long serialVersionUID = 1;

  private final Kind kind;
  private final @Nullable String text;
  private final @Nullable String reason;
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
    FULL
  }

  /// The kinds that need no reason. None of them is a server error.
  public enum Plain {
    INVALID(Kind.INVALID),
    MISSING(Kind.MISSING),
    GONE(Kind.GONE),
    DENIED(Kind.DENIED),
    CONFLICT(Kind.CONFLICT),
    CONDITION(Kind.CONDITION),
    RIVAL(Kind.RIVAL),
    TOO_LARGE(Kind.TOO_LARGE),
    WRONG_DIGEST(Kind.WRONG_DIGEST),
    CLIENT_TOO_SLOW(Kind.CLIENT_TOO_SLOW),
    CLIENT_GONE(Kind.CLIENT_GONE);

    private final Kind kind;

    Plain(Kind kind) {
      this.kind = kind;
    }
  }

  public Failure(Plain plain) {
    this(plain.kind, null, null, null, null, null);
  }

  /// @param text for the client and the log: what, where, what to do
  public Failure(Kind kind, String text) {
    this(kind, text, null, null, text, null);
  }

  Failure(Kind kind, String text, @Nullable Throwable cause) {
    this(kind, text, null, null, text, cause);
  }

  Failure(Kind kind, String text, @Nullable ObjectPath where) {
    this(kind, text, where, null, text, null);
  }

  private Failure(
      Kind kind,
      @Nullable String text,
      @Nullable ObjectPath where,
      @Nullable String marker,
      @Nullable String reason,
      @Nullable Throwable cause) {
    super(reason == null ? kind.name() : kind + ": " + reason, cause, false, false);
    this.kind = kind;
    this.text = text;
    this.where = where;
    this.marker = marker;
    this.reason = reason;
  }

  /// `UNAVAILABLE`, with the API's usual text for the client.
  ///
  /// @param step what has failed. It names no device, because a job may show it to its owner.
  public static Failure unavailable(String step) {
    return unavailable(step, null);
  }

  /// @param cause only for the log, so it may name devices
  public static Failure unavailable(String step, @Nullable Throwable cause) {
    return new Failure(Kind.UNAVAILABLE, null, null, null, step, cause);
  }

  public static Failure interrupted() {
    return unavailable("the work was interrupted");
  }

  /// `MISSING`, because the current version is a delete marker.
  ///
  /// @param marker the marker's version
  public static Failure deleted(String marker) {
    return new Failure(Kind.MISSING, null, null, marker, null, null);
  }

  /// `FULL`, with what the client can do.
  public static Failure full() {
    return new Failure(
        Kind.FULL,
        "There is not enough space: the cluster's disks are full."
            + " Delete objects or their versions, or ask its operator to free space or add disks.");
  }

  /// The failure for a status on which storage servers agreed.
  ///
  /// @param step what they were asked for, such as "reading the object"
  public static Failure ofStatus(int status, String step) {
    return switch (status) {
      case 400 -> new Failure(Plain.INVALID);
      case 404 -> new Failure(Plain.MISSING);
      case 410 -> new Failure(Plain.GONE);
      case 408 -> new Failure(Plain.CLIENT_TOO_SLOW);
      case 409 -> new Failure(Plain.CONFLICT);
      case 412 -> new Failure(Plain.CONDITION);
      case 413 -> new Failure(Plain.TOO_LARGE);
      case 422 -> new Failure(Plain.WRONG_DIGEST);
      case 499 -> new Failure(Plain.CLIENT_GONE);
      case 501 -> new ClearMetadataFailure();
      case 507 -> full();
      default -> unavailable(step + " ended with " + status);
    };
  }

  /// The failure for a change that the primaries have not confirmed.
  public static Failure of(Refusal refusal) {
    return switch (refusal.reason()) {
      case LOCKED ->
          new Failure(Kind.DENIED, "Access Denied because object protected by object lock.");
      case MISSING -> new Failure(Plain.MISSING);
      case RIVAL -> new Failure(Plain.RIVAL);
      case UNAVAILABLE -> unavailable("the primaries have not agreed", refusal);
      case FULL -> full();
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
      throw interrupted();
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
    return new Failure(kind, text, path, null, reason, getCause());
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
