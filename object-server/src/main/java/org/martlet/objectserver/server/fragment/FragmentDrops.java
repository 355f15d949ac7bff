package org.martlet.objectserver.server.fragment;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.server.peer.PeerAnswers;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;

/// Drops fragments, on conditions that the device checks itself.
///
/// - Threads: the device's.
record FragmentDrops(FragmentHomes homes, InstantSource clock) {
  CompletableFuture<Response> garbage(FragmentCall call, List<BodyName> bodies) throws StoreFault {
    List<CompletableFuture<DropResult>> results = new ArrayList<>();
    for (BodyName body : bodies) {
      CompletableFuture<DropResult> all = CompletableFuture.completedFuture(DropResult.GONE);
      for (ListedFragment fragment : call.store().fragments(call.policy(), body)) {
        boolean isNeeded =
            call.holds().isHeld(body) || !WitnessedClock.proven(clock).isAfter(fragment.commitBy());
        all =
            all.thenCombine(
                call.device()
                    .fragments()
                    .pins()
                    .unlessPinned(body, () -> drop(call, fragment.name(), isNeeded)),
                (before, one) -> one == DropResult.KEPT ? one : before);
      }
      results.add(all);
    }
    return answer(results);
  }

  Response pin(FragmentCall call, List<BodyName> bodies) throws StoreFault {
    call.device().checkAnswers();
    List<Integer> staying = new ArrayList<>();
    for (BodyName body : bodies) {
      int indexes = 0;
      if (call.device().fragments().pins().pin(body)) {
        for (ListedFragment fragment : call.store().fragments(call.policy(), body)) {
          indexes |= 1 << fragment.name().index();
        }
      }
      staying.add(indexes);
    }
    return PeerAnswers.of(FragmentLists.INDEXES.encode(staying));
  }

  CompletableFuture<Response> handedOver(FragmentCall call, List<FragmentName> names)
      throws StoreFault {
    List<CompletableFuture<DropResult>> results = new ArrayList<>();
    for (FragmentName name : names) {
      results.add(drop(call, name, homes.isHome(call, name) || call.holds().isRead(name)));
    }
    return answer(results);
  }

  private static CompletableFuture<DropResult> drop(
      FragmentCall call, FragmentName name, boolean isNeeded) throws StoreFault {
    ObjectKey key = call.key(name);
    Optional<IndexedObject> there = call.store().lookup(key);
    if (there.isEmpty()) {
      return CompletableFuture.completedFuture(DropResult.GONE);
    }
    if (isNeeded) {
      return CompletableFuture.completedFuture(DropResult.KEPT);
    }
    return call.store()
        .submit(new Mutation.Forget(key, Mutation.Forget.Reason.DROPPED, there.get().sequence()))
        .thenApply(FragmentDrops::result);
  }

  private static DropResult result(MutationOutcome outcome) {
    return outcome instanceof MutationOutcome.Forgotten
            || outcome instanceof MutationOutcome.NotFound
        ? DropResult.GONE
        : DropResult.KEPT;
  }

  private static CompletableFuture<Response> answer(List<CompletableFuture<DropResult>> results) {
    return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
        .thenApply(all -> results.stream().map(CompletableFuture::join).toList())
        .thenApply(FragmentLists.DROPS::encode)
        .thenApply(PeerAnswers::of);
  }
}
