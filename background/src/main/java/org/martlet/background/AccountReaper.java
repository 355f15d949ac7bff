package org.martlet.background;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.clusterclient.lease.RollCall;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.work.Page;
import org.martlet.common.work.ReapableAccounts.Deleted;
import org.martlet.storageservice.container.ListingPart;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the content of deleted accounts: objects of all policies with all their versions, then
/// containers.
///
/// The first primary of an account that answers and knows the deletion does the work. A majority
/// must agree that the account is deleted, and no primary may have it as existing. A container is
/// deleted only when each of its primaries has listed its objects. Otherwise, objects that only one
/// primary knows would come back with it, and no account would lead to them. The next pass tries
/// again whatever failed, because every step can be repeated. The account itself disappears when it
/// is reclaimed.
///
/// - Invariant: each deletion has a clock that was chosen before a majority last showed the account
///   as deleted. So it hits nothing in a later account of that name, however long it is delayed.
/// - Threads: [#pass] one at a time; it blocks.
public final class AccountReaper extends DeviceService<DeletedAccounts> {
  private static final Logger LOG = LoggerFactory.getLogger(AccountReaper.class);
  private static final int PAGE = 1000;

  private final AccountReaperConfig config;
  private final Backends backends;
  private final Majorities majorities;
  private final Workers workers;

  /// @param devices of this node with accounts
  public AccountReaper(
      AccountReaperConfig config,
      Backends backends,
      Iterable<LocalDevice<DeletedAccounts>> devices,
      InstantSource clock) {
    super("account-reaper", config.interval(), devices, clock);
    this.config = config;
    this.backends = backends;
    this.majorities = new Majorities(backends);
    this.workers = new Workers(config.concurrency());
  }

  @Override
  protected void pass(LocalDevice<DeletedAccounts> device) throws ReplicaFault {
    Page.each(
        from -> device.source().deleted(from, PAGE),
        account -> {
          try {
            reap(device, account);
          } catch (ReplicaFault e) {
            progress().failed(account.account(), e);
          }
        });
  }

  private void reap(LocalDevice<?> device, Deleted account) throws ReplicaFault {
    progress().endIfPaused();
    Instant due = account.deleted().toInstant().plus(config.delayReaping());
    Instant now =
        config.delayReaping().isZero() ? clock().instant() : WitnessedClock.proven(clock());
    if (now.isBefore(due)) {
      progress().left();
      return;
    }
    Place place = backends.place(ObjectPath.account(account.account()));
    int self = place.indexOf(device.isIt());
    if (self < 0) {
      return;
    }
    RollCall present = majorities.rollCall(place.path());
    if (!isDeleted(present)) {
      progress().left();
      return;
    }
    if (present.primaries(AccountReaper::saysDeleted).stream().limit(1).noneMatch(device.isIt())) {
      return;
    }
    BackendNode own = place.placement().members().get(self);
    boolean complete = true;
    ListingPager<ReplicaFault> containers =
        ListingPager.untilEmpty(
            (name, version) -> majorities.page(own, place.path(), query(name), shownDeleted()));
    while (containers.hasNext()) {
      complete &= reapContainer(ObjectPath.container(account.account(), containers.next().name()));
    }
    if (!complete && clock().instant().isAfter(due.plus(config.warnAfter()))) {
      LOG.warn(
          "account {} was deleted at {} and still has containers: {}",
          account.account(),
          account.deleted().toInstant(),
          progress().status().lastError().orElse("devices do not answer"));
    }
  }

  private static Headers shownDeleted() {
    return Headers.of(BackendHeaders.SHOW_DELETED, "true");
  }

  private static String query(String marker) {
    return ListingPart.first(PAGE).after(marker).query();
  }

  private static boolean saysDeleted(ListingHead account) {
    return account.headers().getOr("X-Account-Status", "").equals("Deleted");
  }

  private static boolean isDeleted(RollCall account) {
    return account.isMajority(AccountReaper::saysDeleted)
        && account.heads().values().stream().noneMatch(ListingHead::exists);
  }

  /// A clock for deleting what has been listed so far.
  ///
  /// @throws ReplicaFault unless the account is still deleted
  private Timestamp confirmedNow(ObjectPath account) throws ReplicaFault {
    Timestamp now = Timestamp.of(clock().instant());
    if (!isDeleted(majorities.rollCall(account))) {
      throw Majorities.unavailable(account, "its replicas no longer agree that it is deleted");
    }
    return now;
  }

  /// Deletes the objects that any replica of the container lists, then the container.
  ///
  /// @return whether nothing is left
  private boolean reapContainer(ObjectPath path) throws ReplicaFault {
    Place place = backends.place(path);
    ObjectPath account = ObjectPath.account(path.account());
    boolean complete = reapContent(account, place);
    // Without their records, open multipart uploads are aborted, and lose their parts.
    complete &= reapContent(account, backends.place(UploadNames.uploads(path)));
    progress().endIfPaused();
    complete = complete && majorities.delete(place, confirmedNow(account));
    if (complete) {
      progress().done();
    } else {
      progress().left();
    }
    return complete;
  }

  private boolean reapContent(ObjectPath account, Place place) throws ReplicaFault {
    boolean complete = true;
    for (BackendNode replica : place.placement().members()) {
      for (int policy : backends.policies()) {
        try {
          complete &= reapObjects(account, replica, place, policy);
        } catch (ReplicaFault e) {
          progress().failed(place.path().toString(), e);
          complete = false;
        }
      }
    }
    return complete;
  }

  private boolean reapObjects(ObjectPath account, BackendNode replica, Place place, int policy)
      throws ReplicaFault {
    AtomicBoolean complete = new AtomicBoolean(true);
    ListingPager<ReplicaFault> versions =
        ListingPager.untilEmpty(
            (name, version) ->
                majorities.page(
                    replica,
                    place.path(),
                    query(name) + ListingPager.versionsAfter(version),
                    Backends.ofPolicy(policy)));
    while (versions.hasNext()) {
      progress().endIfPaused();
      Timestamp now = confirmedNow(account);
      workers.each(
          versions.nextPage(),
          version -> {
            if (!reapObject(place.path(), version, policy, now)) {
              complete.set(false);
            }
          });
    }
    return complete.get();
  }

  private boolean reapObject(ObjectPath container, ListedRow version, int policy, Timestamp now) {
    ObjectPath path =
        ObjectPath.object(
            container.account(), String.valueOf(container.container()), version.name());
    try {
      progress().endIfPaused();
      Place place = backends.place(path, policy);
      // A later account writes the version `null` again, by a clock that may be behind this one.
      Duration margin = version.version().isNull() ? BackendSignature.WINDOW : Duration.ZERO;
      Timestamp at =
          Timestamp.max(Timestamp.of(now.toInstant().minus(margin)), version.modified().nextTick());
      if (majorities.tell(place, new DeviceCommand.DeleteVersion(version.version()).at(at))) {
        if (version.version().isLockable()) {
          majorities.deleteStrandedRow(place, version.version(), at);
        }
        return true;
      }
      progress()
          .failed(
              path.toString(),
              new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "no majority has it deleted"));
    } catch (ReplicaFault e) {
      progress().failed(path.toString(), e);
    }
    return false;
  }
}
