package org.martlet.storageservice.container;

import com.google.common.base.Preconditions;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;

/// The record of a bucket's import. It is a setting of the bucket, so its lease covers it.
///
/// - Shape: the components in order, with spaces between them; the three names percent-encoded.
/// - Source: `docs/adr/0062-copies-keep-their-clocks.md`.
///
/// @param account Swift's account at the source; empty for S3
/// @param bucket its name at the source
/// @param floor when the bucket was created here. Every write of a client has a later clock
/// @param lockable whether the bucket had Object Lock when its first import began
public record BucketImport(
    State state,
    String remote,
    String account,
    String bucket,
    Timestamp begun,
    Timestamp floor,
    boolean lockable)
    implements CopyPermit {
  public static final String WAS_STOPPED =
      "The bucket's import was stopped, because it was open for longer than hold_limit.";

  private static final int WORDS = 7;

  public enum State {
    /// Copies may arrive. Clients see only what is here.
    COPYING,
    /// Misses read through to the source, and clients cannot write.
    ATTACHED,
    /// Misses read through, and clients can write.
    STARTED,
    /// It has been open for too long. No copy is accepted, but it can still be verified.
    STOPPED,
    /// No copy is accepted. The record stays, because old version ids need it.
    ENDED;

    public boolean readsThrough() {
      return this == ATTACHED || this == STARTED;
    }
  }

  /// Empty if the bucket has never had an import.
  ///
  /// @throws Failure `UNAVAILABLE` if this release does not understand the record
  public static Optional<BucketImport> of(ContainerInfo container) {
    return ofText(ListingAttributes.importIn(container::header));
  }

  /// The same from the response of a replica.
  public static Optional<BucketImport> of(Headers container) {
    return ofText(ListingAttributes.importIn(container::get));
  }

  private static Optional<BucketImport> ofText(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(parse(text));
  }

  /// Reads the result of [#text].
  public static BucketImport parse(String text) {
    String[] words = text.split(" ", -1);
    try {
      Preconditions.checkArgument(words.length == WORDS);
      return new BucketImport(
          State.valueOf(words[0]),
          PercentCoding.decodeLeniently(words[1]),
          PercentCoding.decodeLeniently(words[2]),
          PercentCoding.decodeLeniently(words[3]),
          Timestamp.parse(words[4]),
          Timestamp.parse(words[5]),
          Boolean.parseBoolean(words[6]));
    } catch (IllegalArgumentException e) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE,
          "This server does not understand the bucket's import. Upgrade it.");
    }
  }

  /// What stores it. To earlier releases, a stopped import has ended.
  public Headers settings() {
    return switch (state) {
      case STOPPED ->
          in(State.ENDED).settings().set(ListingAttributes.IMPORT_STOPPED, begun.internal());
      case ENDED ->
          Headers.of(ListingAttributes.IMPORT, text(), ListingAttributes.IMPORT_STOPPED, "");
      case COPYING, ATTACHED, STARTED -> Headers.of(ListingAttributes.IMPORT, text());
    };
  }

  /// The value of [ListingAttributes#IMPORT].
  public String text() {
    return String.join(
        " ",
        state.name(),
        PercentCoding.encode(remote),
        PercentCoding.encode(account),
        PercentCoding.encode(bucket),
        begun.internal(),
        floor.internal(),
        Boolean.toString(lockable));
  }

  /// Zero without an import.
  public static Timestamp floorOf(ContainerInfo container) {
    return of(container).map(BucketImport::floor).orElse(Timestamp.ZERO);
  }

  /// Whether copies may still arrive in a bucket.
  public static boolean isOpenIn(ContainerInfo container) {
    return of(container).filter(BucketImport::isOpen).isPresent();
  }

  /// The import of a bucket whose misses read through.
  public static Optional<BucketImport> attachedTo(ContainerInfo container) {
    return of(container).filter(BucketImport::readsThrough);
  }

  /// Whether an object that only the source has may be public by its own ACL.
  public static boolean mayOpenObjectsOf(ContainerInfo container) {
    return container.header(ListingAttributes.OPEN_AT_SOURCE) != null
        && !container.refusesAcls()
        && !container.rules().blocked().blockAcls()
        && !container.rules().blocked().ignoreAcls();
  }

  @Override
  public void mustHold(ContainerInfo container) {
    of(container).ifPresent(BucketImport::mustNotBeStopped);
    if (of(container).filter(now -> now.isOpen() && now.floor.equals(floor)).isEmpty()) {
      throw new Failure(Failure.Kind.CONFLICT, "The bucket's import has ended.");
    }
  }

  public boolean isOpen() {
    return state != State.ENDED;
  }

  public boolean needsTombstones() {
    return isOpen() && state != State.STOPPED;
  }

  /// @throws Failure `INVALID`
  public void mustNotBeStopped() {
    if (state == State.STOPPED) {
      throw new Failure(Failure.Kind.INVALID, WAS_STOPPED);
    }
  }

  /// The command that ends the import of one bucket.
  public static String cancelCommand(String remote, ObjectPath bucket) {
    return Stream.of(
            remote, "--account", bucket.account(), "--bucket", String.valueOf(bucket.container()))
        .map(word -> word.matches("[\\w.-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" ", "martlet import cancel ", ""));
  }

  public boolean readsThrough() {
    return state.readsThrough();
  }

  public BucketImport in(State other) {
    return new BucketImport(other, remote, account, bucket, begun, floor, lockable);
  }

  public BucketImport begunAt(Timestamp clock) {
    return new BucketImport(state, remote, account, bucket, clock, floor, lockable);
  }
}
