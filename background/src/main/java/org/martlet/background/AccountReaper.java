package org.martlet.background;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Deletion;
import org.martlet.background.backend.Listings;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Reply;
import org.martlet.background.backend.Workers;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.Page;
import org.martlet.common.work.ReapableAccounts.Deleted;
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
/// - Threads: [#pass] one at a time; it blocks.
public final class AccountReaper extends DeviceService<DeletedAccounts> {
  private static final Logger LOG = LoggerFactory.getLogger(AccountReaper.class);
  private static final int PAGE = 1000;

  private final AccountReaperConfig config;
  private final Backends backends;
  private final Listings listings;
  private final Deletion deletion;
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
    this.listings = new Listings(backends);
    this.deletion = new Deletion(backends);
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
    if (clock().instant().isBefore(due)) {
      progress().left();
      return;
    }
    Place place = backends.place(ObjectPath.account(account.account()));
    int self = place.indexOf(device.isIt());
    if (self < 0 || !isForUs(place, self)) {
      return;
    }
    boolean complete = true;
    ListingPager<ReplicaFault> containers =
        listings.names(place.primaries().get(self), place, shownDeleted());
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

  private enum Says {
    DELETED,
    EXISTS,
    /// It does not answer, or does not know the account.
    NOTHING
  }

  /// Whether this device must do the work: no primary before it answers and has the account as
  /// deleted, a majority has it as deleted, and none has it as existing.
  private boolean isForUs(Place place, int self) throws ReplicaFault {
    int deleted = 0;
    for (int i = 0; i < place.primaries().size(); i++) {
      Says says = ask(place.primaries().get(i), place);
      if (says == Says.EXISTS || (says == Says.DELETED && i < self)) {
        return false;
      }
      deleted += says == Says.DELETED ? 1 : 0;
    }
    if (deleted < place.majority()) {
      progress().left();
      return false;
    }
    return true;
  }

  private Says ask(RingDevice device, Place place) throws ReplicaFault {
    try {
      Reply reply = backends.ask(device, place, "HEAD", new Headers());
      if (reply.isSuccess()) {
        return Says.EXISTS;
      }
      boolean marked = reply.headers().getOr("X-Account-Status", "").equals("Deleted");
      return reply.status() == 404 && marked ? Says.DELETED : Says.NOTHING;
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.STOPPED) {
        throw e;
      }
      return Says.NOTHING;
    }
  }

  /// Deletes the objects that any replica of the container lists, then the container.
  ///
  /// @return whether nothing is left
  private boolean reapContainer(ObjectPath path) throws ReplicaFault {
    Place place = backends.place(path);
    boolean complete = reapContent(place);
    // Without their records, open multipart uploads are aborted, and lose their parts.
    complete &= reapContent(backends.place(UploadNames.uploads(path)));
    progress().endIfPaused();
    if (complete) {
      Timestamp now = Timestamp.of(clock().instant());
      Deletion.Result result = deletion.send(place, now);
      complete = result.gone() >= place.majority() && result.conflicts() == 0;
    }
    if (complete) {
      progress().done();
    } else {
      progress().left();
    }
    return complete;
  }

  private boolean reapContent(Place place) throws ReplicaFault {
    boolean complete = true;
    for (RingDevice device : place.primaries()) {
      for (int policy : backends.policies()) {
        try {
          complete &= reapObjects(device, place, policy);
        } catch (ReplicaFault e) {
          progress().failed(place.path().toString(), e);
          complete = false;
        }
      }
    }
    return complete;
  }

  private boolean reapObjects(RingDevice device, Place place, int policy) throws ReplicaFault {
    AtomicBoolean complete = new AtomicBoolean(true);
    ListingPager<ReplicaFault> versions =
        listings.versions(device, place, Backends.ofPolicy(policy));
    while (versions.hasNext()) {
      progress().endIfPaused();
      workers.each(
          versions.nextPage(),
          version -> {
            if (!reapObject(place.path(), version, policy)) {
              complete.set(false);
            }
          });
    }
    return complete.get();
  }

  private boolean reapObject(ObjectPath container, ListedRow version, int policy) {
    ObjectPath path =
        ObjectPath.object(
            container.account(), String.valueOf(container.container()), version.name());
    try {
      progress().endIfPaused();
      Place place = backends.place(path, policy);
      Timestamp now = Timestamp.of(clock().instant());
      if (deletion.outbid(place, version.version(), now)) {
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
