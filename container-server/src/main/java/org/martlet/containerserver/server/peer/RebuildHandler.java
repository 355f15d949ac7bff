package org.martlet.containerserver.server.peer;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.martlet.common.budget.Priority;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.RebuildState;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.RowVerdict;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.replica.Restoration;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.BodyCollector;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `/<device>/replication/rebuild…`: the requests that check and rebuild listings. A device whose
/// listings are lost answers no others.
///
/// - Source: `docs/internals/protocol/services.md`.
///
/// @param ended hears of a device that is about to serve again
public record RebuildHandler(
    ListingKind kind, BodyCollector bodies, Consumer<ListingDevice> ended) {
  private static final Logger LOG = LoggerFactory.getLogger(RebuildHandler.class);

  public static boolean handles(String what) {
    return what.startsWith("rebuild");
  }

  public CompletableFuture<Response> handle(Request request, ListingDevice device, String what) {
    ReplicationQuery query = new ReplicationQuery(request.rawQuery());
    DeviceLane lane = Priority.of(request) == Priority.SERVICE ? device.services() : device.lane();
    return bodies.collect(
        request.body(),
        device.batches(),
        body ->
            lane.call(
                () -> {
                  try {
                    return answer(request.method() + " " + what, device, query, body);
                  } catch (IllegalArgumentException e) {
                    throw new Refused(400, String.valueOf(e.getMessage()));
                  } catch (IOException e) {
                    throw device.unavailable(String.valueOf(e.getMessage()));
                  }
                }));
  }

  private Response answer(String asked, ListingDevice device, ReplicationQuery query, byte[] body)
      throws IOException, ListingFault {
    DeviceState.Online online = device.online();
    Restoration restoration = new Restoration(online.store());
    if (asked.matches("POST rebuild-(settings|rows|stats)")) {
      // Clients must be able to make room afterwards.
      device.checkSpace(SpaceUse.REBUILD);
    }
    switch (asked) {
      case "GET rebuild" -> {
        return Response.json(state(device));
      }
      case "GET rebuild-stats" -> {
        return stats(restoration.stats(query.hash("from")));
      }
      case "POST rebuild-verdicts" -> {
        return verdicts(device.whole(), UpdateBatch.decodeRows(body));
      }
      case "POST rebuild-settings" -> restoration.settings();
      case "POST rebuild-rows" ->
          online.containers().merge(restoration.prepareRows(UpdateBatch.decodeRows(body))).join();
      case "POST rebuild-stats" ->
          online.accounts().merge(restoration.prepareStats(UpdateBatch.decodeStats(body))).join();
      case "POST rebuild-reopen" ->
          restoration.reopen(ObjectPath.container(query.text("account"), query.text("container")));
      case "POST rebuild-end" -> end(device, query.text("loss"), ended);
      default -> throw new Refused(404, "Replicas have no request " + asked);
    }
    return Response.empty(204);
  }

  private RebuildState state(ListingDevice device) throws IOException {
    ListingStore store = device.online().store();
    return new RebuildState(
        store.loss().id(),
        store.isFilling(kind),
        device.lastPass(kind).latest().map(Instant::getEpochSecond).orElse(0L));
  }

  private static Response stats(Restoration.Stats page) {
    Headers headers = Headers.of("Content-Type", ListingFormat.JSON.contentType());
    page.next().ifPresent(next -> headers.set(BackendHeaders.NEXT_HASH, next.toString()));
    return new Response(200, headers, Body.of(UpdateBatch.encodeStats(page.updates())));
  }

  private static Response verdicts(DeviceState.Online online, List<RowUpdate> updates)
      throws ListingFault {
    List<RowVerdict> verdicts = new ArrayList<>();
    for (RowUpdate update : updates) {
      verdicts.add(
          online
              .containers()
              .judge(
                  ListingId.of(update.container(), online.store().environment().hasher()),
                  update.rows().stream().findFirst()));
    }
    return Response.json(new RowVerdict.Answer(verdicts));
  }

  /// Lets a device serve again, if it has this loss. Blocks on the device.
  public static void end(ListingDevice device, String loss, Consumer<ListingDevice> ended)
      throws IOException {
    ListingStore store = device.online().store();
    if (store.loss().isSet() && store.loss().id().equals(loss)) {
      ended.accept(device);
      for (ListingKind each : ListingKind.values()) {
        device.lastPass(each).write(WitnessedClock.latest(store.environment().clock()));
      }
      store.loss().clear();
      LOG.info("device {}: its listings serve again", device.name());
    }
  }
}
