package org.martlet.background;

import com.google.common.primitives.Ints;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.clusterclient.lease.RollCall;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.work.MisplacedContainers.Marked;
import org.martlet.common.work.Page;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.PolicyCopier;

/// Moves objects that are in another storage policy than their container. This happens if a
/// container was created twice, with different policies, on two sides of a broken network.
///
/// The first primary of a container that answers and knows it does the work. It waits until all
/// answering primaries, and at least a majority, agree on the policy. Then it handles every row of
/// another policy: it copies the object, deletes the original, and finally corrects the row. Until
/// then the row stays, so that a later pass finds it after an interruption.
///
/// - Threads: [#pass] one at a time; it blocks.
public final class Reconciler extends DeviceService<MisplacedSource> {
  private static final int PAGE = 500;

  private final Backends backends;
  private final Majorities majorities;
  private final ObjectMove move;
  private final Workers workers;

  /// @param copier is asked for only when there is something to move
  /// @param devices of this node with containers
  public Reconciler(
      ReconcilerConfig config,
      Backends backends,
      Supplier<PolicyCopier> copier,
      Iterable<LocalDevice<MisplacedSource>> devices,
      InstantSource clock) {
    super("reconciler", config.interval(), devices, clock);
    this.backends = backends;
    this.majorities = new Majorities(backends);
    this.move = new ObjectMove(backends, majorities, copier, backends.ledgers(clock));
    this.workers = new Workers(config.concurrency());
  }

  @Override
  protected void pass(LocalDevice<MisplacedSource> device) throws ReplicaFault {
    Page.each(
        from -> device.source().containers(from, PAGE),
        container -> {
          try {
            reconcile(device, container);
          } catch (ReplicaFault e) {
            progress().failed(container.path().toString(), e);
          }
        });
  }

  private void reconcile(LocalDevice<MisplacedSource> device, Marked container)
      throws ReplicaFault {
    boolean found = false;
    Place place = backends.place(container.path());
    Optional<String> from = Optional.empty();
    OptionalInt right = OptionalInt.empty();
    do {
      Page<ListingRow> page = device.source().rows(container, from, PAGE);
      if (!page.items().isEmpty()) {
        right = found ? right : policy(place, place.indexOf(device.isIt()));
        found = true;
        if (right.isEmpty()) {
          return;
        }
        int policy = right.getAsInt();
        workers.each(page.items(), row -> reconcile(place, row, policy));
      }
      from = page.next();
    } while (from.isPresent());
    if (!found) {
      device.source().settled(container);
    }
  }

  /// The policy on which the container's replicas agree; empty if they do not, or if another device
  /// must do the work.
  private OptionalInt policy(Place place, int self) throws ReplicaFault {
    if (self < 0) {
      return OptionalInt.empty();
    }
    RollCall present = majorities.rollCall(place.path());
    if (present.primaries(head -> policy(head).isPresent()).indexOf(place.primaries().get(self))
        != 0) {
      return OptionalInt.empty();
    }
    List<Integer> policies =
        present.heads().values().stream()
            .flatMap(head -> policy(head).stream())
            .distinct()
            .toList();
    if (!present.isMajority(head -> policy(head).isPresent()) || policies.size() != 1) {
      progress().left();
      return OptionalInt.empty();
    }
    return OptionalInt.of(policies.getFirst());
  }

  /// Also that of a deleted container; empty from a replica that has never heard of it.
  private static Optional<Integer> policy(ListingHead head) {
    return ObjectHead.of(head.headers()).stored().equals(Timestamp.ZERO)
        ? Optional.empty()
        : Optional.ofNullable(Ints.tryParse(head.headers().getOr(BackendHeaders.POLICY_INDEX, "")));
  }

  private void reconcile(Place container, ListingRow row, int right) {
    if (row.policy() == right) {
      return;
    }
    ObjectPath listing = container.path();
    ObjectPath path =
        ObjectPath.object(listing.account(), String.valueOf(listing.container()), row.name());
    try {
      ObjectMove.Listing rows =
          changed -> mayMove(listing, row) && majorities.list(container, changed);
      ObjectMove.Outcome outcome = move.move(path, row, right, rows);
      boolean done = outcome == ObjectMove.Outcome.MOVED && rows.has(ObjectMove.moved(row, right));
      if (done) {
        progress().done();
      } else if (outcome != ObjectMove.Outcome.OVERTAKEN) {
        progress().left();
      }
    } catch (ReplicaFault e) {
      progress().failed(path.toString(), e);
    } catch (Failure failure) {
      progress().failed(path.toString(), failure);
    }
  }

  /// A write under `available` must first bring its deleted container back. In a `strong` policy it
  /// would pass for a failed one, and be removed when the container is created again.
  private boolean mayMove(ObjectPath container, ListingRow row) throws ReplicaFault {
    return row.deleted()
        || backends.cluster().withoutMajority().isStrong(row.policy())
        || majorities.settings(container).contains(BackendHeaders.POLICY_INDEX);
  }
}
