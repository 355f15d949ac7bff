package org.martlet.containerserver.server;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Standing;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.Answers;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.Standings;

/// Adds the device's [Standing] to the answers of a service's verbs, also to refusals.
///
/// - Source: `docs/adr/0025-majorities.md`.
record StandingVerbs(ListingKind kind, Verbs verbs, Standings standings, PathHasher hasher)
    implements Verbs {
  @Override
  public Set<String> methods() {
    return verbs.methods();
  }

  /// A device may be filled, or give the listing away, while it answers. So it votes only if it
  /// does both before and after it has looked at the listing.
  @Override
  public CompletableFuture<Response> answer(Call call) throws ListingFault {
    ObjectHash listing = hasher.hash(listingOf(call.path()));
    Standing before = standings.of(call.device(), kind, listing);
    CompletableFuture<Response> answer = attempt(call);
    Standing standing;
    try {
      standing = before == Standing.VOTER ? standings.of(call.device(), kind, listing) : before;
    } catch (ListingFault | Refused unavailable) {
      standing = Standing.FILLING;
    }
    return telling(standing, answer, !call.method().equals("HEAD"));
  }

  private ObjectPath listingOf(ObjectPath path) {
    return new ObjectPath(
        path.account(), kind == ListingKind.CONTAINER ? path.container() : null, null);
  }

  private CompletableFuture<Response> attempt(Call call) throws ListingFault {
    try {
      return verbs.answer(call);
    } catch (Refused refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /// A batch is for many listings, so its answer tells only what holds for all of them.
  @Override
  public CompletableFuture<Response> update(ListingDevice device, byte[] batch)
      throws ListingFault {
    Standing standing = device.online().store().isFilling(kind) ? Standing.FILLING : Standing.VOTER;
    return telling(standing, verbs.update(device, batch), true);
  }

  private static CompletableFuture<Response> telling(
      Standing standing, CompletableFuture<Response> answer, boolean withBody) {
    return answer
        .exceptionally(failure -> Answers.of(failure, withBody))
        .thenApply(
            response -> {
              standing.write(response.headers());
              return response;
            });
  }
}
