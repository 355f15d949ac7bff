package org.martlet.clusterclient.lease;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingReplicas.Changed;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.runtime.Sleeper;

/// The listing servers as one holder of leases uses them.
///
/// - Invariant: when [#change] has succeeded, every lease of another holder on the state before it
///   has ended. The caller ends its own.
/// - Threads: any; blocks.
public final class LeasedListings implements ListingServers {
  /// How often a change is sent at most, if entries have later clocks than it.
  private static final int MAX_ROUNDS = 3;

  private final ListingReplicas replicas;
  private final WithoutMajority withoutMajority;
  private final MergedSettings merged;
  private final LeaseWaits leases;
  private final AccountRows account;
  private final Function<ListingReplicas, ContainerDeletion> deletions;
  private final LongAdder unconfirmed = new LongAdder();

  /// @param policies the indexes of all storage policies
  /// @param holder differs from that of every other cache, also of an earlier process; no spaces
  public LeasedListings(
      ListingReplicas replicas,
      WithoutMajority withoutMajority,
      Set<Integer> policies,
      String holder,
      Sleeper pause) {
    this.replicas = replicas;
    this.withoutMajority = withoutMajority;
    this.merged = new MergedSettings(replicas);
    this.leases = new LeaseWaits(replicas, holder, pause);
    this.account = new AccountRows(replicas, withoutMajority);
    AtomicLong ballots = new AtomicLong();
    this.deletions =
        on ->
            new ContainerDeletion(
                on,
                leases,
                new AccountRows(on, withoutMajority),
                policies,
                pause,
                () -> holder + "." + ballots.incrementAndGet());
  }

  /// How often settings were read without a majority.
  public long unconfirmed() {
    return unconfirmed.sum();
  }

  /// How long all changes have waited for the leases of others.
  public Duration waited() {
    return leases.waited();
  }

  @Override
  public Response read(Ask ask, boolean newest) throws InterruptedException {
    return replicas.read(ask, newest);
  }

  @Override
  public List<Response> readAll(Ask ask) throws InterruptedException {
    return replicas.readAll(ask);
  }

  /// The response has the known settings instead of those of the replica that gave it.
  ///
  /// @param known of something that exists
  public Response read(Ask ask, boolean newest, Settings known) throws InterruptedException {
    ListingHead settings = ListingHead.of(known);
    Response response = replicas.read(ask, newest);
    return response.isSuccess()
        ? new Response(
            response.status(), ListingHead.of(response).withSettingsOf(settings), response.body())
        : response;
  }

  /// Merges the replicas of a majority of the primaries. Waits for the end of a deletion.
  @Override
  public Settings settings(ObjectPath path, boolean lease) throws InterruptedException {
    return settings(path, lease, OptionalInt.empty());
  }

  @Override
  public Settings renew(ObjectPath path, Settings last) throws InterruptedException {
    return settings(path, true, ListingHead.of(last).policy());
  }

  /// @param policy of the container, if the caller knows it
  private Settings settings(ObjectPath path, boolean lease, OptionalInt policy)
      throws InterruptedException {
    Settings found = ofPrimaries(path, lease, policy);
    if (found.basis() != Settings.Basis.MINORITY) {
      return found;
    }
    unconfirmed.increment();
    if (found.exists() || found.isMissing()) {
      return found;
    }
    Response head = replicas.readAny(new Ask("HEAD", path, "", new Headers(), "-"));
    head.body().close();
    Settings any = new Settings(head.status(), head.headers(), Settings.Basis.MINORITY);
    // Only this answer may have told the policy.
    return ListingHead.of(any).policy().stream().anyMatch(this::isStrong)
        ? withoutMajority(any, policy)
        : any;
  }

  private Settings ofPrimaries(ObjectPath path, boolean lease, OptionalInt policy)
      throws InterruptedException {
    Headers headers = lease ? leases.named(new Headers()) : new Headers();
    Settings found = deletions.apply(replicas).settled(path, merged.read(path, headers));
    return found.isConfirmed() ? found : withoutMajority(found, policy);
  }

  private Settings withoutMajority(Settings found, OptionalInt policy) {
    int deciding =
        ListingHead.of(found).policy().orElse(policy.orElse(withoutMajority.defaultPolicy()));
    return withoutMajority.goesOn(deciding, WithoutMajority.Work.SETTINGS)
        ? found
        : new Settings(503, new Headers(), Settings.Basis.REFUSED);
  }

  @Override
  public boolean isStrong(int policy) {
    return withoutMajority.isStrong(policy);
  }

  @Override
  public Response delete(Ask ask, Deleter deleter) throws InterruptedException {
    return Response.empty(deletionBy(ask).delete(ask.path(), deleter));
  }

  /// The same for a caller that has looked the settings up. If it has a lease on them, that saves a
  /// read.
  public Response delete(Ask ask, Deleter deleter, Settings known) throws InterruptedException {
    return known.exists() && known.basis() == Settings.Basis.MAJORITY
        ? Response.empty(deletionBy(ask).delete(ask.path(), deleter, known))
        : delete(ask, deleter);
  }

  private ContainerDeletion deletionBy(Ask ask) {
    return deletions.apply(replicas.within(ask.transactionId()));
  }

  @Override
  public void list(ObjectPath container, Settings known) throws InterruptedException {
    account.send(container, ListingHead.of(known));
  }

  /// Makes the change, and then waits for the leases of others. For containers, see [#delete].
  @Override
  public Response change(Ask ask) throws InterruptedException {
    Ask named = named(ask);
    return outlasting(ask, ask.path().container() == null ? ofAccount(named) : ofContainer(named));
  }

  @Override
  public Response create(Ask put, Timestamp deleted) throws InterruptedException {
    return outlasting(put, create(after(deleted, named(put)), deleted, false));
  }

  /// No deletion can race with it, so it needs no look and no announcement. A POST becomes a PUT as
  /// in [#putAgain].
  @Override
  public Response note(Ask ask) throws InterruptedException {
    Ask named = named(ask);
    if (ask.method().equals("POST")) {
      Changed posted = send(named);
      if (posted.result().isSuccess()) {
        return outlasting(ask, posted);
      }
    }
    return outlasting(ask, send(unreported(named)));
  }

  private Ask named(Ask ask) {
    return ask.as(ask.method(), leases.named(ask.headers()));
  }

  /// A PUT whose servers leave the report to the account to their next pass.
  private static Ask unreported(Ask ask) {
    return ask.as("PUT", ask.headers().copy().set(BackendHeaders.TELLS_ACCOUNT, "true"));
  }

  /// The result of a change, once the leases of others have ended.
  private Response outlasting(Ask ask, Changed changed) throws InterruptedException {
    // A DELETE that finds nothing may repeat one that was cut off while it waited.
    boolean isGone = ask.method().equals("DELETE") && changed.result().status() == 404;
    if (changed.result().isSuccess() || isGone) {
      leases.after(ask.path(), changed);
    }
    return changed.result();
  }

  private Changed ofAccount(Ask ask) throws InterruptedException {
    if (!ask.method().equals("DELETE")) {
      return send(ask);
    }
    Settings known = merged.read(ask.path());
    if (known.isConfirmed() && known.exists()) {
      // An empty change brings it to a second machine. After the deletion, nothing can.
      merged.store(ask.path(), new Headers(), clockOf(ask));
    }
    return send(after(ListingHead.of(known).put(), ask));
  }

  /// Looks first: a replica that has missed the container's deletion would take a POST, and its
  /// clock would bring the container back.
  private Changed ofContainer(Ask ask) throws InterruptedException {
    Headers headers = ask.headers();
    String asked =
        headers.getOr(
            BackendHeaders.POLICY_INDEX, headers.getOr(BackendHeaders.POLICY_DEFAULT, ""));
    OptionalInt policy =
        asked.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(asked));
    Settings known = ofPrimaries(ask.path(), false, policy);
    boolean isPut = ask.method().equals("PUT");
    if (known.basis() == Settings.Basis.REFUSED
        || (!isPut && known.isConfirmed() && !known.exists())) {
      return new Changed(Response.empty(known.status()), Map.of());
    }
    ListingHead head = ListingHead.of(known);
    Ask later = after(head.deleted(), ask);
    if (!isPut) {
      return known.isConfirmed() ? post(later, head) : send(inPolicyOf(head, later));
    }
    return known.exists() ? putAgain(later, head) : create(later, head.deleted(), false);
  }

  /// A clock after that of a deletion would undo it. So this announces its clock, and looks again.
  /// A deleter marks, and then looks. So either the deletion gets a later clock, or this waits for
  /// its verdict.
  private Changed post(Ask ask, ListingHead before) throws InterruptedException {
    Headers entry =
        inPolicyOf(before, ask.as("POST", ClosingBallot.announcing(clockOf(ask)))).headers();
    Changed announced = merged.store(ask.path(), entry, clockOf(ask));
    Settings now = ofPrimaries(ask.path(), false, before.policy());
    if (now.basis() == Settings.Basis.REFUSED) {
      return new Changed(Response.empty(now.status()), Map.of());
    }
    if (now.isConfirmed()
        && (!now.exists() || ListingHead.of(now).deleted().isAfter(before.deleted()))) {
      return new Changed(Response.empty(404), Map.of());
    }
    return announced.result().isSuccess() ? send(inPolicyOf(before, ask)) : announced;
  }

  /// A PUT would create a blank container on a replica that has lost it. So a container that exists
  /// gets a POST, which does the same to the other replicas. If too few of them are left for that,
  /// the PUT is sent after all.
  private Changed putAgain(Ask ask, ListingHead known) throws InterruptedException {
    String policy = Integer.toString(known.policy().orElse(0));
    Headers told = Headers.of(BackendHeaders.POLICY_INDEX, policy);
    if (!ask.headers().getOr(BackendHeaders.POLICY_INDEX, policy).equals(policy)) {
      return new Changed(Response.empty(409, told), Map.of());
    }
    Changed posted = send(inPolicyOf(known, ask.as("POST", ask.headers())));
    if (!posted.result().isSuccess()) {
      return create(
          ask.as("PUT", ask.headers().copy().set(BackendHeaders.POLICY_DEFAULT, policy)),
          known.deleted(),
          true);
    }
    int listed = account.send(ask.path(), known);
    return new Changed(Response.empty(listed / 100 == 2 ? 202 : listed, told), posted.responses());
  }

  /// Names the container's policy, which decides if no majority answers.
  private static Ask inPolicyOf(ListingHead known, Ask ask) {
    Headers headers = ask.headers().copy();
    known.policy().ifPresent(index -> headers.set(BackendHeaders.POLICY_INDEX, index));
    return ask.as(ask.method(), headers);
  }

  /// Some replicas may have it already, because they have missed its deletion or a reader has
  /// written it back. It is new all the same.
  private Changed create(Ask ask, Timestamp deleted, boolean existed) throws InterruptedException {
    Changed put = send(unreported(ask));
    if (!put.result().isSuccess()) {
      return put;
    }
    int policy = ListingHead.of(put.result()).policy().orElse(0);
    int listed = account.send(ask.path(), clockOf(ask), deleted, policy);
    boolean isNew =
        !existed
            && put.responses().values().stream()
                .anyMatch(headers -> headers.contains(BackendHeaders.CREATED));
    int status = listed / 100 != 2 ? listed : isNew ? 201 : put.result().status();
    return new Changed(Response.empty(status, put.result().headers()), put.responses());
  }

  /// If entries come from a proxy whose clock runs ahead, sends again with a later one.
  private Changed send(Ask ask) throws InterruptedException {
    Changed changed = merged.change(ask);
    for (int round = 1; round < MAX_ROUNDS && changed.result().isSuccess(); round++) {
      Timestamp stored =
          changed.responses().values().stream()
              .map(headers -> ListingHead.parse(headers.getOr(BackendHeaders.SUPERSEDED, "")))
              .reduce(Timestamp.ZERO, Timestamp::max);
      if (stored.equals(Timestamp.ZERO) || stored.ticks() == Timestamp.MAX_TICKS) {
        break;
      }
      changed = replicas.changeEach(after(stored, ask));
    }
    return changed;
  }

  /// The change with a clock that is later than the stored one.
  private static Ask after(Timestamp stored, Ask ask) {
    if (clockOf(ask).isAfter(stored) || stored.ticks() == Timestamp.MAX_TICKS) {
      return ask;
    }
    return ask.as(
        ask.method(),
        ask.headers().copy().set(BackendHeaders.TIMESTAMP, stored.nextTick().internal()));
  }

  private static Timestamp clockOf(Ask ask) {
    return ListingHead.parse(ask.headers().getOr(BackendHeaders.TIMESTAMP, ""));
  }
}
