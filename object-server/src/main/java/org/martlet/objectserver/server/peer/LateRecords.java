package org.martlet.objectserver.server.peer;

import com.google.common.collect.Maps;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.fragment.BodyCheck.Offer;
import org.martlet.common.fragment.BodyCheck.Replaces;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.peer.RecordMerger.Decided;
import org.martlet.objectserver.server.peer.RecordMerger.Verdict;
import org.martlet.objectserver.server.peer.RecordMerger.Welcome;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;

/// Puts before a [BodyCheck] the records that would give a device a coded body after its commit
/// window.
public record LateRecords(BodyCheck bodies, InstantSource clock) {
  /// Blocks on the device, but not on others.
  ///
  /// @return the same verdicts, except for refused records; done at once if none is late
  CompletableFuture<List<Verdict>> screen(Device device, List<Verdict> verdicts) {
    List<Verdict> screened = new ArrayList<>(verdicts);
    Map<Integer, Offer> offers = new HashMap<>();
    for (int i = 0; i < verdicts.size(); i++) {
      int place = i;
      try {
        if (verdicts.get(i) instanceof Welcome welcome) {
          offer(device, welcome.record().record()).ifPresent(late -> offers.put(place, late));
        }
      } catch (StoreFault e) {
        screened.set(i, new Decided(new MergeResult(Outcome.TRY_LATER, null)));
      }
    }
    if (offers.isEmpty()) {
      return CompletableFuture.completedFuture(screened);
    }
    return CompletableFuture.supplyAsync(
        () -> {
          Map<Offer, Outcome> refusals = bodies.refusals(List.copyOf(offers.values()));
          offers.forEach(
              (place, offer) -> {
                Outcome refusal = refusals.get(offer);
                if (refusal != null) {
                  screened.set(place, new Decided(new MergeResult(refusal, null)));
                }
              });
          return screened;
        },
        Thread::startVirtualThread);
  }

  /// Those of the device's own records whose bodies are gone. Blocks on the device, but not on
  // others.
  CompletableFuture<Set<ObjectKey>> orphansAmong(Device device, List<ObjectKey> records)
      throws StoreFault {
    Map<ObjectKey, Offer> offers = new HashMap<>();
    for (ObjectKey key : records) {
      if (device.store().bodies().isCoded(key)) {
        device
            .store()
            .read(key)
            .map(StoredObject::record)
            .flatMap(
                record ->
                    lateBody(record)
                        .map(
                            body ->
                                new Offer(
                                    record.path(),
                                    key.hash(),
                                    body,
                                    Replaces.NO_OBJECT,
                                    Optional.empty())))
            .ifPresent(offer -> offers.put(key, offer));
      }
    }
    return CompletableFuture.supplyAsync(
        () -> {
          Map<Offer, Outcome> refusals =
              bodies.refusals(offers.values().stream().distinct().toList());
          return Set.copyOf(
              Maps.filterValues(offers, offer -> refusals.get(offer) == Outcome.BODY_GONE)
                  .keySet());
        },
        Thread::startVirtualThread);
  }

  private Optional<CodedBody> lateBody(ObjectRecord record) {
    return record.state().data().coded().filter(body -> clock.instant().isAfter(body.commitBy()));
  }

  private Optional<Offer> offer(Device device, ObjectRecord record) throws StoreFault {
    DataVersion data = record.state().data();
    Optional<CodedBody> late = lateBody(record);
    if (late.isEmpty() || record.key().facet().isQueued()) {
      return Optional.empty();
    }
    Optional<ObjectState> here =
        device.store().read(record.key()).map(found -> found.record().state());
    if (here.filter(ours -> ours.data().compareTo(data) >= 0).isPresent()) {
      return Optional.empty();
    }
    Replaces replaces =
        here.filter(ObjectState::isLive)
            .map(
                ours ->
                    Forms.addsOnlyItsForm(record.state(), ours)
                        ? Replaces.ANOTHER_FORM
                        : Replaces.ANOTHER_WRITE)
            .orElse(Replaces.NO_OBJECT);
    Optional<CodedBody> replaced = here.flatMap(ours -> ours.data().coded());
    return Optional.of(
        new Offer(record.path(), record.key().hash(), late.get(), replaces, replaced));
  }
}
