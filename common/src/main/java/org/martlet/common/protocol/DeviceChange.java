package org.martlet.common.protocol;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;

/// A command with what any command can have: all that a device is told about a change, apart from
/// the object's name and storage policy. It begins with [DeviceCommand#at].
///
/// @param at the clock of the change
/// @param event any text; it waits on the device in a record of its own, written with the change
/// @param claimed for the second step of an exclusive write: the data timestamps that the current
///     object may have, zero for no object, and the [#promise]. Otherwise empty
/// @param ifDeleteAt the expiry that the object must have, in seconds; 0 for none. It counts for
///     deletions, and for any claimed change
/// @param updatesListing whether the device reports the change to the container
/// @param opensExpired whether an expired object counts as existing
/// @param isTentative whether the sender does not know if its clock is above those of the name. If
///     it is not, the device refuses the change, and does not merge it
/// @param heedsPromises whether the device refuses it if it has promised a later clock to an
///     exclusive write
/// @param mirrors the queues that get an entry, which is written with the change
public record DeviceChange(
    DeviceCommand command,
    Timestamp at,
    Optional<String> event,
    List<Timestamp> claimed,
    OptionalLong ifDeleteAt,
    boolean updatesListing,
    boolean opensExpired,
    boolean isTentative,
    boolean heedsPromises,
    List<QueueId> mirrors) {
  static DeviceChange of(DeviceCommand command, Timestamp at) {
    return new DeviceChange(
        command,
        at,
        Optional.empty(),
        List.of(),
        OptionalLong.empty(),
        true,
        false,
        false,
        false,
        List.of());
  }

  /// Whether this is the second step of an exclusive write.
  public boolean isClaimed() {
    return !claimed.isEmpty();
  }

  /// The clock of the claim that this change follows. It is later than that of the change if the
  /// change completes a version which an earlier claim has left half done.
  public Timestamp promise() {
    return claimed.stream().reduce(at, Timestamp::max);
  }

  /// The same with another clock.
  public DeviceChange withClock(Timestamp other) {
    return new DeviceChange(
        command,
        other,
        event,
        claimed,
        ifDeleteAt,
        updatesListing,
        opensExpired,
        isTentative,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withEvent(Optional<String> text) {
    return new DeviceChange(
        command,
        at,
        text,
        claimed,
        ifDeleteAt,
        updatesListing,
        opensExpired,
        isTentative,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withClaimed(List<Timestamp> states) {
    return new DeviceChange(
        command,
        at,
        event,
        states,
        ifDeleteAt,
        updatesListing,
        opensExpired,
        isTentative,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withIfDeleteAt(OptionalLong seconds) {
    return new DeviceChange(
        command,
        at,
        event,
        claimed,
        seconds,
        updatesListing,
        opensExpired,
        isTentative,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withoutListingUpdate() {
    return new DeviceChange(
        command,
        at,
        event,
        claimed,
        ifDeleteAt,
        false,
        opensExpired,
        isTentative,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withOpenExpired(boolean opens) {
    return new DeviceChange(
        command,
        at,
        event,
        claimed,
        ifDeleteAt,
        updatesListing,
        opens,
        isTentative,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withTentative(boolean is) {
    return new DeviceChange(
        command,
        at,
        event,
        claimed,
        ifDeleteAt,
        updatesListing,
        opensExpired,
        is,
        heedsPromises,
        mirrors);
  }

  public DeviceChange withHeedsPromises(boolean heeds) {
    return new DeviceChange(
        command,
        at,
        event,
        claimed,
        ifDeleteAt,
        updatesListing,
        opensExpired,
        isTentative,
        heeds,
        mirrors);
  }

  public DeviceChange withMirrors(List<QueueId> queues) {
    return new DeviceChange(
        command,
        at,
        event,
        claimed,
        ifDeleteAt,
        updatesListing,
        opensExpired,
        isTentative,
        heedsPromises,
        queues);
  }
}
