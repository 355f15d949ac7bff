package org.martlet.containerserver.server;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LeaseTable;
import org.martlet.common.protocol.Refused;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.ListingDevice;

/// Adds leases on settings to a service's verbs: grants them, and tells a change how long it must
/// wait for them.
///
/// - Source: `docs/adr/0024-settings-are-leased.md`.
final class LeasingVerbs implements Verbs {
  /// About 20 MB. Only the names that were leased within the last term count.
  private static final int MAX_LEASED = 100_000;

  private static final int MAX_HOLDER = 64;

  private final ListingKind kind;
  private final Verbs verbs;
  private final PathHasher hasher;
  private final LeaseTable<ObjectHash> leases;

  LeasingVerbs(ListingKind kind, Verbs verbs, PathHasher hasher, Ticker ticker) {
    this.kind = kind;
    this.verbs = verbs;
    this.hasher = hasher;
    this.leases = new LeaseTable<>(MAX_LEASED, ticker);
  }

  @Override
  public Set<String> methods() {
    return verbs.methods();
  }

  @Override
  public CompletableFuture<Response> update(ListingDevice device, byte[] batch)
      throws ListingFault {
    return verbs.update(device, batch);
  }

  @Override
  public CompletableFuture<Response> answer(Call call) throws ListingFault {
    boolean isOwn =
        call.path().object() == null
            && (call.path().container() == null) == (kind == ListingKind.ACCOUNT);
    if (!isOwn || call.method().equals("GET")) {
      return verbs.answer(call);
    }
    @Nullable String holder = call.fields().get(BackendHeaders.LEASE_HOLDER);
    if (holder != null && (holder.isEmpty() || holder.length() > MAX_HOLDER)) {
      throw new Refused(400, "Invalid " + BackendHeaders.LEASE_HOLDER + " header");
    }
    if (holder == null) {
      return verbs.answer(call);
    }
    ListingId id = ListingId.of(call.path(), hasher);
    return call.method().equals("HEAD") ? lease(call, id, holder) : change(call, id, holder);
  }

  /// Proxies do not cache that something is missing, so its creation need not wait for them. The
  /// second read follows the grant: a change in between either waits, or is seen.
  private CompletableFuture<Response> lease(Call call, ListingId id, String holder)
      throws ListingFault {
    Response unleased = verbs.answer(call).join();
    if (!unleased.isSuccess()) {
      return CompletableFuture.completedFuture(unleased);
    }
    leases.grant(id.hash(), holder);
    return verbs.answer(call);
  }

  private CompletableFuture<Response> change(Call call, ListingId id, String holder)
      throws ListingFault {
    @Nullable ListingInfo before = call.device().online().store().state(id).info();
    return verbs
        .answer(call)
        .thenApply(
            response -> {
              if (before == null) {
                leases.created(id.hash());
              } else if (!call.method().equals("DELETE")) {
                superseding(call, before)
                    .ifPresent(
                        at -> response.headers().set(BackendHeaders.SUPERSEDED, at.internal()));
              }
              Duration wait = leases.othersRemaining(id.hash(), holder);
              response.headers().set(BackendHeaders.LEASE_WAIT, wait.plusNanos(999_999).toMillis());
              return response;
            });
  }

  /// The latest clock of the last deletion and of the stored entries that the request names, unless
  /// the request is later.
  private static Optional<Timestamp> superseding(Call call, ListingInfo stored) {
    Timestamp latest =
        stored.metadata().entrySet().stream()
            .filter(entry -> call.fields().get(entry.getKey()) != null)
            .map(entry -> entry.getValue().clock())
            .reduce(stored.deleted(), Timestamp::max);
    return call.fields().timestamp().isAfter(latest) ? Optional.empty() : Optional.of(latest);
  }
}
