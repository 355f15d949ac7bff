package org.martlet.background;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.PolicyCopier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves an object, or its deletion, from one storage policy to another. The storage service copies
/// the bodies.
///
/// - Order: a majority in the right policy must have the copy before anything is deleted. Until the
///   move is complete, the row shows that there is work left.
/// - Clocks: all records of a move have the time of the original, and greater offsets. So they lose
///   against any later change, and each step can be repeated. Replicas report copies from each
///   other to the container at any time and in any order, so the offsets decide which record wins:
///   [#REMOVED] is the removal from the wrong policy, and one more is that removal if it was
///   mistaken for a deletion, and moved; [#COPIED] is the copy; [#UNDER_WAY] is the row during the
///   move, which neither of them can remove from the list; [#LISTED] is the row after that.
final class ObjectMove {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectMove.class);
  private static final int REMOVED = 1;
  private static final int COPIED = 3;
  private static final int UNDER_WAY = 4;
  private static final int LISTED = 5;

  /// The container that lists the object.
  @FunctionalInterface
  interface Listing {
    /// Merges a row into it.
    ///
    /// @return whether a majority of its replicas has the row, or a newer one
    boolean has(ListingRow row) throws ReplicaFault;
  }

  /// The source and target of a move, and the row of the object.
  private record Route(Place from, Place to, VersionId version, ListingRow row) {
    /// Whether a clock belongs to the object of the row. If the object was moved, or is being
    /// moved, the row's own clock is ahead of it.
    boolean isOfRow(Timestamp clock) {
      return clock.ticks() == row.data().ticks() && !clock.isAfter(row.data());
    }
  }

  /// The result of a move.
  enum Outcome {
    /// The right policy has it, and the wrong one no longer does: the row may say so.
    MOVED,
    /// The right policy has something newer, and the wrong one no longer has this. The row of the
    /// newer object will follow.
    OVERTAKEN,
    /// Some information is missing, or some servers cannot be reached: try again later.
    LEFT
  }

  private final Backends backends;
  private final Majorities majorities;
  private final Supplier<PolicyCopier> copier;
  private final Ledgers ledgers;

  ObjectMove(
      Backends backends, Majorities majorities, Supplier<PolicyCopier> copier, Ledgers ledgers) {
    this.ledgers = ledgers;
    this.copier = copier;
    this.backends = backends;
    this.majorities = majorities;
  }

  private static Timestamp after(Timestamp clock, int offset) {
    return new Timestamp(clock.ticks(), clock.offset() + offset);
  }

  /// The container's row after the move.
  static ListingRow moved(ListingRow row, int right) {
    return row(row, after(row.data(), isDeletion(row) ? REMOVED : LISTED), right);
  }

  /// Whether nothing has to be copied. The choice of a version is listed as a deletion, too.
  private static boolean isDeletion(ListingRow row) {
    return row.deleted() && !row.version().marker();
  }

  /// The content type comes with the copy, and must win against that of the removal, which is
  /// empty. The rank goes, because the copy may count its forms from the start.
  private static ListingRow row(ListingRow row, Timestamp data, int policy) {
    ListedForm form = ListedForm.parse(row.etag());
    Timestamp typed = row.contentTypeClock();
    return new ListingRow(
        row.name(),
        data,
        isDeletion(row) ? typed : Timestamp.max(typed, data),
        row.metadata(),
        row.deleted(),
        row.size(),
        new ListedForm(form.etag(), form.storageClass(), "", form.foreignId()).field(),
        row.contentType(),
        policy,
        row.version());
  }

  /// Moves the content of a listing's row: an object, a version, a delete marker, a deletion, or
  /// the choice of an older version.
  ///
  /// @param row in the wrong policy
  /// @param listing the container with the row
  Outcome move(ObjectPath path, ListingRow row, int right, Listing listing) throws ReplicaFault {
    ListedVersion version = row.version();
    if (version.isChoice()) {
      return choose(path, version.chosen(), right, after(row.data(), REMOVED));
    }
    VersionId id = new VersionId(version.moment());
    Place from = backends.place(path, row.policy()).of(id);
    Place to = backends.place(path, right).of(id);
    if (isDeletion(row)) {
      return isGone(to, id, after(row.data(), REMOVED)) ? Outcome.MOVED : Outcome.LEFT;
    }
    Route route = new Route(from, to, id, row);
    return version.marker() ? mark(route, listing) : move(route, listing);
  }

  /// Keeps the row in the wrong policy, whatever updates the container gets before the move is
  /// complete.
  private static boolean isHeld(Route route, Timestamp data, Listing listing) throws ReplicaFault {
    Timestamp clock = Timestamp.max(route.row.data(), after(data, UNDER_WAY));
    return listing.has(row(route.row, clock, route.from.policy()));
  }

  /// Makes the version current that was current in the wrong policy. The record of that choice
  /// stays there, and has no effect any more.
  private Outcome choose(ObjectPath path, Timestamp chosen, int right, Timestamp at)
      throws ReplicaFault {
    DeviceCommand choice = new DeviceCommand.MakeCurrent(new VersionId(chosen));
    return hasMajority(backends.place(path, right), choice, at) ? Outcome.MOVED : Outcome.LEFT;
  }

  /// Moves a delete marker.
  private Outcome mark(Route route, Listing listing) throws ReplicaFault {
    Optional<ObjectHead> source = majorities.head(route.from).filter(ObjectHead::isKnown);
    if (source.isEmpty()) {
      return Outcome.LEFT;
    }
    Timestamp data = source.get().data();
    if (!source.get().isMarker() || !route.isOfRow(data)) {
      return majorities.head(route.to).filter(head -> hasArrived(head, route)).isPresent()
          ? Outcome.MOVED
          : Outcome.LEFT;
    }
    return isHeld(route, data, listing)
            && hasMajority(
                route.to,
                new DeviceCommand.PutMarker(
                    route.version, ListedForm.parse(route.row.etag()).foreignId()),
                after(data, COPIED))
            && isGone(route.from, route.version, after(data, REMOVED))
        ? Outcome.MOVED
        : Outcome.LEFT;
  }

  /// Sends a change without a body to all primaries.
  @CanIgnoreReturnValue
  private boolean hasMajority(Place place, DeviceCommand command, Timestamp at)
      throws ReplicaFault {
    return majorities.tell(place, unlisted(command, at));
  }

  /// The move writes the container's row itself.
  private static DeviceChange unlisted(DeviceCommand command, Timestamp at) {
    return command.at(at).withoutListingUpdate();
  }

  private boolean isGone(Place place, VersionId version, Timestamp at) throws ReplicaFault {
    return hasMajority(place, new DeviceCommand.DeleteVersion(version), at);
  }

  /// Moves an object.
  private Outcome move(Route route, Listing listing) throws ReplicaFault {
    Optional<ObjectHead> source = majorities.head(route.from).filter(ObjectHead::isKnown);
    Optional<ObjectHead> target = majorities.head(route.to);
    if (source.isEmpty() || target.isEmpty()) {
      return Outcome.LEFT;
    }
    ObjectHead original = source.get();
    ObjectHead there = target.get();
    if (!original.isLive()) {
      // If the object was moved before, only the row is left to do.
      return hasArrived(there, route) ? moved(route, there) : Outcome.LEFT;
    }
    Timestamp data = original.data();
    if (!route.isOfRow(data)) {
      return Outcome.LEFT;
    }
    boolean overtaken =
        (there.isLive() ? there.data() : there.stored()).isAfter(after(data, COPIED));
    if (!overtaken && !(isHeld(route, data, listing) && isCopied(original, route, there))) {
      return Outcome.LEFT;
    }
    if (!isVacated(original, route)) {
      return Outcome.LEFT;
    }
    return overtaken ? Outcome.OVERTAKEN : moved(route, original);
  }

  /// Removes the original, unless it has changed. A locked version cannot be removed, and removing
  /// a lockable one would count as a client's wish.
  private boolean isVacated(ObjectHead original, Route route) throws ReplicaFault {
    if (majorities.head(route.from).filter(original::hasSameClocks).isEmpty()) {
      return false;
    }
    DeviceChange deletion =
        unlisted(new DeviceCommand.DeleteVersion(route.version), after(original.data(), REMOVED));
    return route.version.isLockable()
        || majorities.remove(
                route.from,
                new JudgedRemovals.Removal(
                    original, JudgedState.of(original), deletion, Optional.empty()))
            == JudgedRemovals.Result.REMOVED;
  }

  /// Asks for the body's place while the row still shows that there is work left.
  private Outcome moved(Route route, ObjectHead head) {
    if (head.isLive()) {
      copier.get().place(route.to.path(), route.to.policy(), head);
    }
    return Outcome.MOVED;
  }

  /// Whether the right policy has the content of the row, or something newer.
  private static boolean hasArrived(ObjectHead there, Route route) {
    return (there.isLive() || there.isMarker()) && there.data().ticks() >= route.row.data().ticks();
  }

  /// Whether a majority in the right policy now has the copy, with the newest metadata.
  private boolean isCopied(ObjectHead original, Route route, ObjectHead there) throws ReplicaFault {
    leavePartsToScan(original);
    if (!isCopy(there, original) && !copy(original, route)) {
      // An older object may be there, which must not get this metadata.
      return false;
    }
    if (original.metadata().isAfter(after(original.data(), COPIED))) {
      post(original, route);
    }
    return majorities
        .head(route.to)
        .filter(head -> isCopy(head, original) && !original.metadata().isAfter(head.metadata()))
        .isPresent();
  }

  /// The ledger of a multipart upload would take the removal from the wrong policy for the end.
  private void leavePartsToScan(ObjectHead moved) throws ReplicaFault {
    Optional<LedgerMark> mark = LedgerMark.in(moved.attributes());
    if (mark.isPresent()) {
      try {
        ledgers.change(mark.get(), Ledger::abandoning);
      } catch (Refusal refusal) {
        throw new ReplicaFault(
            ReplicaFault.Kind.UNAVAILABLE,
            LedgerMark.ledgerOf(mark.get().upload()) + ": too few of its replicas agree",
            refusal);
      } catch (InterruptedException e) {
        throw ReplicaFault.stopped(e);
      }
    }
  }

  /// Whether a head has the copy's body, or a newer one.
  private static boolean isCopy(ObjectHead head, ObjectHead original) {
    return head.isLive() && !head.isLost() && !after(original.data(), REMOVED).isAfter(head.data());
  }

  /// @return false if it has failed. That it has worked, only the heads of the devices tell
  private boolean copy(ObjectHead original, Route route) throws ReplicaFault {
    backends.paid(route.to.primaries().size());
    try {
      copier
          .get()
          .copy(
              new PolicyCopier.Original(
                  route.from.path(), route.version, route.from.policy(), original),
              route.to.policy(),
              after(original.data(), COPIED),
              backends.budget());
      return true;
    } catch (Failure failure) {
      LOG.debug("{} is not copied yet", route.from.path(), failure);
      return false;
    } catch (InterruptedException e) {
      throw ReplicaFault.stopped(e);
    }
  }

  /// Metadata that is newer than the body gets its own clock. So it loses only against newer
  /// metadata.
  private void post(ObjectHead original, Route route) throws ReplicaFault {
    Headers metadata =
        original.attributes().copy().removeIf(name -> !Attributes.kind(name).isReplacedByPost());
    hasMajority(
        route.to,
        new DeviceCommand.Post(Optional.of(route.version), metadata),
        original.metadata());
  }
}
