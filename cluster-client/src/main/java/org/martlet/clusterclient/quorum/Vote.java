package org.martlet.clusterclient.quorum;

import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Standing;

/// The answer of one device.
///
/// @param voter the device
/// @param status 200 to 599
/// @param stored the newest clock that the device knows (`X-Backend-Timestamp`), null if it named
///     none
/// @param data the clock of the body or tombstone (`X-Backend-Data-Timestamp`), null if it named
///     none: then `stored` counts instead
/// @param standing whether it counts towards a majority
/// @param past counts if the device refuses a change because it has a later one
/// @param isPromised whether it refuses a plain change because it has promised a later clock to an
///     exclusive write. `stored` includes that clock
public record Vote(
    Voter voter,
    int status,
    @Nullable Timestamp stored,
    @Nullable Timestamp data,
    Standing standing,
    Past past,
    boolean isPromised) {
  public Vote(
      Voter voter,
      int status,
      @Nullable Timestamp stored,
      @Nullable Timestamp data,
      Standing standing,
      Past past) {
    this(voter, status, stored, data, standing, past, false);
  }

  public Vote(Voter voter, int status, @Nullable Timestamp stored, @Nullable Timestamp data) {
    this(voter, status, stored, data, Standing.VOTER, Past.NEVER_HELD);
  }

  public Vote(Voter voter, int status, @Nullable Timestamp stored) {
    this(voter, status, stored, null);
  }

  /// Whether a change has reached the device before its own request did: from another replica.
  public enum Past {
    NEVER_HELD,
    /// Only a promise keeps it out, and that does not stop another replica from bringing it.
    NOT_YET,
    HELD,
    /// The device does not remember all the time since the change was sent.
    UNKNOWN
  }

  /// A device waits for the body of an upload.
  public static Vote consent(Voter voter, Standing standing) {
    return new Vote(voter, 100, null, null, standing, Past.NEVER_HELD);
  }

  public Vote with(Past other) {
    return new Vote(voter, status, stored, data, standing, other, isPromised);
  }

  Vote countingAs(int other) {
    return new Vote(voter, other, stored, data, standing, past, isPromised);
  }

  /// A device that answers.
  ///
  /// @param device the name of the device, unique in the cluster
  /// @param server the name of the machine: devices with the same name fail together
  /// @param handoff whether the device stands in for a primary
  public record Voter(String device, String server, boolean handoff) {}

  /// 2 for 200 to 299, and so on.
  public int statusClass() {
    return status / 100;
  }

  /// Whether a handoff has never heard of the object: this does not show whether the object exists.
  public boolean saysNothing() {
    return status == 404 && voter.handoff() && stored == null;
  }

  /// Whether this shows a later state than the other vote. The clock of the body comes first: a
  /// replica that missed a PUT or DELETE and then accepted a POST has newer metadata on an older
  /// body.
  public boolean isNewerThan(Vote other) {
    int bodies = body().compareTo(other.body());
    return bodies != 0 ? bodies > 0 : any(stored).isAfter(any(other.stored));
  }

  /// Whether it shows a body that is older than the limit; false if it names no clock.
  boolean hasBodyBefore(Timestamp limit) {
    return (data != null || stored != null) && limit.isAfter(body());
  }

  private Timestamp body() {
    return any(data != null ? data : stored);
  }

  private static Timestamp any(@Nullable Timestamp clock) {
    return clock == null ? Timestamp.ZERO : clock;
  }
}
