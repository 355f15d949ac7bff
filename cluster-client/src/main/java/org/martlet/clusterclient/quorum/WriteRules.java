package org.martlet.clusterclient.quorum;

/// The rules for one kind of change.
///
/// @param durability when the change is durable
/// @param majority who must be among the devices that take it
/// @param conflicts what a 409 means
/// @param missing what a 404 means
/// @param done the status of success; a 409 that counts as success counts as this status
/// @param rounds how often to send the change at most, 1 or more
public record WriteRules(
    DurabilityRule durability,
    MajorityRule majority,
    Conflicts conflicts,
    Missing missing,
    int done,
    int rounds) {
  /// What it means if a device has something newer.
  public enum Conflicts {
    /// The answer counts like others.
    ANSWER,
    /// The clock of the change may be below that of a write which has ended. Then the change is
    /// sent again with a later one.
    OUTBID,
    /// The clock is above all that a majority had when the change began. So the device has a
    /// concurrent write, which comes after this one: the device counts.
    OVERTAKEN
  }

  /// What it means if a device has nothing.
  public enum Missing {
    /// The answer counts like others.
    ANSWER,
    /// For DELETE: counts as success if there is no other quorum.
    COUNTS_AS_DONE,
    /// For POST: without a majority, a handoff may have the object.
    ASK_ANOTHER
  }

  public WriteRules {
    if (rounds < 1) {
      throw new IllegalArgumentException("a change is sent at least once, not " + rounds);
    }
  }

  /// For accounts and containers: every answer counts as it is.
  public static WriteRules plain(DurabilityRule durability, MajorityRule majority) {
    return new WriteRules(durability, majority, Conflicts.ANSWER, Missing.ANSWER, 201, 1);
  }
}
