package org.martlet.background.backend;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ClusterListings;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.PrimaryRounds;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.lease.LeasedListings;
import org.martlet.clusterclient.lease.RollCall;
import org.martlet.clusterclient.lease.SettingsLease;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.object.Backoff;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.StrandedRows;
import org.martlet.clusterclient.object.Target;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import tools.jackson.core.JacksonException;

/// What services read and change through `cluster-client`, whose electorate decides who counts.
/// This class adds the budget, the queues of mirrors, and the faults of a service.
///
/// - Errors: a [ReplicaFault] without a majority, whatever the policy's consistency.
/// - Threads: any; blocks.
public final class Majorities {
  /// What the budget is charged for a request to a majority whose place is not at hand.
  public static final int REQUESTS = 3;

  private static final int MAX_PAGE_BYTES = 32 << 20;

  /// The intent or the claim, the decision, and the tombstone.
  private static final int ROUNDS_OF_REMOVAL = 3;

  private final Backends backends;
  private final StorageCluster cluster;
  private final JudgedRemovals removals;
  private final StrandedRows stranded;
  private final MajorityPages pages;
  private final ClusterListings replicas;
  private final LeasedListings listings;
  private final Hedging hedging;
  private final BackgroundIds ids = new BackgroundIds("service", System.nanoTime());

  public Majorities(Backends backends) {
    this.backends = backends;
    this.cluster = backends.cluster();
    this.removals =
        new JudgedRemovals(cluster, backends.prompt(), backends.timing().ticker(), new Backoff());
    this.stranded = new StrandedRows(cluster);
    this.pages = MajorityPages.strict(cluster);
    this.replicas = new ClusterListings(cluster, pages);
    this.listings =
        new LeasedListings(
            new ClusterListings(backends.direct(), pages),
            cluster.withoutMajority(),
            cluster.policies(),
            UUID.randomUUID().toString(),
            backends.timing());
    // Requests wait for their batch and their disk. That makes no device a slow one.
    this.hedging =
        backends.sendsBatches()
            ? new Hedging(cluster.config().patience(), cluster.config().patience())
            : new Hedging(Duration.ofMillis(50), Duration.ofSeconds(1));
  }

  /// A step of the protocols that services share with proxies.
  public interface Step<T> {
    T run() throws InterruptedException, Refusal;
  }

  private <T> T paid(Place place, int rounds, Step<T> step) throws ReplicaFault {
    backends.paid(rounds * place.primaries().size());
    return about(place.path(), step);
  }

  /// Runs a step that is paid for, with the faults of a service.
  @CanIgnoreReturnValue
  public static <T> T about(ObjectPath subject, Step<T> step) throws ReplicaFault {
    try {
      return step.run();
    } catch (Refusal refusal) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, subject + ": too few of its replicas agree", refusal);
    } catch (InterruptedException e) {
      throw ReplicaFault.stopped(e);
    }
  }

  /// A fault that names its subject.
  public static ReplicaFault unavailable(ObjectPath subject, String why) {
    return new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, subject + ": " + why);
  }

  /// The state of a version that a majority has, also if it has expired; empty if there is none.
  public Optional<ObjectHead> head(Place object) throws ReplicaFault {
    return head(object, Versioning.ON);
  }

  /// @param versioning `NEVER` spares devices the search for other versions
  public Optional<ObjectHead> head(Place object, Versioning versioning) throws ReplicaFault {
    return agreed(object, versioning).map(BackendAnswer::head);
  }

  /// The same with a device that has this state, and with a fault if there is none.
  public BackendAnswer agreed(Ledger.Name name, VersionId version) throws ReplicaFault {
    return agreed(backends.place(name.path(), name.policy()).of(version), Versioning.ON)
        .orElseThrow(() -> unavailable(name.path(), "too few of its replicas agree"));
  }

  private Optional<BackendAnswer> agreed(Place object, Versioning versioning) throws ReplicaFault {
    Headers selection =
        Selection.ALL
            .withVersion(object.version())
            .encode(Timestamp.ZERO, true, versioning)
            .set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    BackendRequest head =
        BackendRequest.read(false, selection, object.path(), object.policy(), ids.next());
    Optional<BackendAnswer> agreed =
        paid(
            object,
            1,
            () ->
                cluster
                    .agreedReads()
                    .settled(new ObjectQuery(placement(object), object.policy(), head, hedging)));
    agreed.ifPresent(BackendAnswer::discard);
    return agreed.filter(answer -> answer.isSuccess() || answer.status() == 404);
  }

  /// By the rings of this moment: a service may have stalled since it has made the place.
  private Placement placement(Place place) {
    return cluster.placeAny(place.path(), place.policy());
  }

  /// See [JudgedRemovals].
  public JudgedRemovals.Result remove(Place object, JudgedRemovals.Removal removal)
      throws ReplicaFault {
    return paid(
        object,
        ROUNDS_OF_REMOVAL,
        () -> removals.remove(target(object, removal.change()), removal));
  }

  /// Sends a change without a condition. Its clock must be below that of every write which is to
  /// outlast it.
  ///
  /// @return whether a majority has it, or something later
  @CanIgnoreReturnValue
  public boolean tell(Place object, DeviceChange change) throws ReplicaFault {
    Target target = target(object, change);
    if (change.command() instanceof DeviceCommand.DeleteVersion command
        && command.version().isLockable()) {
      return paid(object, ROUNDS_OF_REMOVAL, () -> removals.removeLockable(target, command, change))
          == JudgedRemovals.Result.REMOVED;
    }
    PrimaryRounds rounds = new PrimaryRounds(cluster, placement(object));
    Predicate<BackendAnswer> hasIt = answer -> JudgedRemovals.has(answer, change.at());
    return rounds.isMajority(
        paid(object, 1, () -> rounds.send(target.request(change), List.of(), hasIt)), hasIt);
  }

  /// Deletes the row that a lockable version has left, if no device has the version.
  public void deleteStrandedRow(Place object, VersionId version, Timestamp at) throws ReplicaFault {
    paid(
        object,
        1,
        () -> {
          stranded.delete(object.path(), object.policy(), version, at, ids.next());
          return true;
        });
  }

  private Target target(Place object, DeviceChange change) {
    return new ServiceTarget(
        object.path(), object.policy(), backends.queued(object, change), ids.next());
  }

  /// @param whole gives its queues to each step, and says whether listings are told
  private record ServiceTarget(ObjectPath path, int policy, DeviceChange whole, String id)
      implements Target {
    @Override
    public Timestamp unique(Timestamp at) {
      return new Timestamp(at.ticks(), LockableVersion.offset(id.hashCode(), false));
    }

    @Override
    public BackendRequest request(DeviceChange step) {
      DeviceChange change = whole.updatesListing() ? step : step.withoutListingUpdate();
      BackendRequest request =
          BackendRequest.of(change.withMirrors(whole.mirrors()), path, policy, id);
      request.headers().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
      return request;
    }
  }

  /// Deletes a container.
  ///
  /// @return whether a majority is without it, and no primary has refused
  public boolean delete(Place container, Timestamp at) throws ReplicaFault {
    Headers fields =
        Headers.of(
            BackendHeaders.TIMESTAMP, at.internal(), BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    BackendRequest request = BackendRequest.of("DELETE", container.path(), fields, ids.next());
    PrimaryRounds rounds = new PrimaryRounds(cluster, placement(container));
    List<BackendAnswer> answers =
        paid(container, 1, () -> rounds.send(request, List.of(), any -> false));
    return rounds.isMajority(answers, answer -> answer.isSuccess() || answer.status() == 404)
        && answers.stream().noneMatch(answer -> answer.status() == 409);
  }

  /// Whether a majority of a container's primaries has taken a row.
  public boolean list(Place container, ListingRow row) throws ReplicaFault {
    return paid(
        container,
        1,
        () ->
            cluster
                .rows()
                .store(new UpdateBatch.RowUpdate(container.path(), List.of(row)), ids.next()));
  }

  /// A page of a container; empty if there is no such container.
  public List<ListedRow> page(ObjectPath container, String query) throws ReplicaFault {
    return page(container, query, new Headers());
  }

  /// @param fields such as [Backends#ofPolicy]
  public List<ListedRow> page(ObjectPath container, String query, Headers fields)
      throws ReplicaFault {
    BackendRequest get =
        BackendRequest.of(
                "GET",
                container,
                fields.copy().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true"),
                ids.next())
            .withQuery(query);
    return rows(container, paid(backends.place(container), 1, () -> pages.read(get, false)));
  }

  /// A page of one replica, which may have rows that the others lack. It proves nothing.
  public List<ListedRow> page(BackendNode replica, ObjectPath listing, String query, Headers fields)
      throws ReplicaFault {
    BackendRequest get = BackendRequest.of("GET", listing, fields, ids.next()).withQuery(query);
    return rows(listing, backends.ask(cluster.place(listing), replica, get));
  }

  /// The rows of a page; none if there is no such listing.
  public static List<ListedRow> rows(ObjectPath listing, BackendAnswer page) throws ReplicaFault {
    if (page.status() != 200) {
      page.discard();
      if (page.isSuccess() || page.status() == 404) {
        return List.of();
      }
      throw unavailable(listing, "its listing was answered with " + page.status());
    }
    try {
      return ListedRows.page(page.body(), MAX_PAGE_BYTES);
    } catch (HttpFault | JacksonException e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.PROTOCOL, listing + ": its listing cannot be read", e);
    }
  }

  /// The primaries of an account or a container that answer. They may be too few.
  public RollCall rollCall(ObjectPath listing) throws ReplicaFault {
    return paid(backends.place(listing), 1, () -> RollCall.of(cluster, replicas, listing));
  }

  /// See [RollCall#today]. The roll call must have heard a majority, too.
  public static long today(ObjectPath container, RollCall present) throws ReplicaFault {
    return present
        .today()
        .filter(day -> present.isMajority(any -> true))
        .orElseThrow(() -> unavailable(container, "too few of its replicas answer"));
  }

  /// The settings of a container with every acknowledged change; none if it does not exist.
  public Headers settings(ObjectPath container) throws ReplicaFault {
    Settings found = paid(backends.place(container), 1, () -> listings.settings(container, false));
    if (!found.isConfirmed()) {
      throw unavailable(container, "too few of its replicas answer");
    }
    return found.exists() ? found.headers() : new Headers();
  }

  /// See [SettingsLease]. No budget delays its requests.
  public SettingsLease lease(ObjectPath container, Predicate<Headers> areSame) {
    return new SettingsLease(listings, container, areSame, backends.timing().ticker());
  }
}
