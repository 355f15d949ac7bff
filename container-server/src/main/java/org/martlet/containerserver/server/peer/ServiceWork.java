package org.martlet.containerserver.server.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.recon.AccountsPage;
import org.martlet.common.work.FoundContainers;
import org.martlet.common.work.MisplacedContainers;
import org.martlet.common.work.ReapableAccounts;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.replica.ListingWork;
import org.martlet.containerserver.listing.replica.MisplacedRows;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MisplacedMark;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingFormat;

/// The part of `/<device>/replication/…` for background services: the reconciler of storage
/// policies, the reaper of accounts, the remover of segments; and for operators, who look at
/// accounts.
///
/// - Source: `docs/internals/protocol/services.md`.
final class ServiceWork {
  private static final ObjectHash FIRST = new ObjectHash(0, 0);
  private static final int LIMIT = 1_000;

  private final ListingKind kind;

  ServiceWork(ListingKind kind) {
    this.kind = kind;
  }

  CompletableFuture<Response> handle(
      Request request, ListingDevice device, String what, ReplicationQuery query) {
    boolean containers = kind == ListingKind.CONTAINER;
    return switch (request.method() + " " + what + (containers ? "" : " of accounts")) {
      case "GET misplaced" -> device.services().call(() -> misplaced(device, query));
      case "GET misplaced-rows" -> device.services().call(() -> misplacedRows(device, query));
      case "POST misplaced" -> device.services().callAsync(() -> settle(device, query));
      case "GET containers" -> device.services().call(() -> containers(device, query));
      case "GET compaction" ->
          CompletableFuture.completedFuture(device.compaction().report().response());
      case "POST compaction" ->
          CompletableFuture.completedFuture(device.compaction().start(device).response());
      case "GET aged" -> device.services().call(() -> AgedAnswers.page(work(device), query));
      case "POST aged" -> device.services().callAsync(() -> AgedAnswers.index(work(device), query));
      case "GET deleted of accounts" ->
          device.services().call(() -> deletedAccounts(device, query));
      case "GET accounts of accounts" -> device.services().call(() -> accounts(device, query));
      default -> throw notAllowed(what);
    };
  }

  private Refused notAllowed(String what) {
    boolean containers = kind == ListingKind.CONTAINER;
    @Nullable String methods =
        switch (what) {
          case "roots", "rows" -> "GET, POST";
          case "leaves", "listings", "listing" -> "GET";
          case "merge", "drop", "reclaim", "in-touch" -> "POST";
          case "misplaced", "aged", "compaction" -> containers ? "GET, POST" : null;
          case "misplaced-rows", "containers" -> containers ? "GET" : null;
          case "deleted", "accounts" -> containers ? null : "GET";
          default -> null;
        };
    return methods == null
        ? new Refused(404, "Replicas have no word " + what)
        : new Refused(405, "The method is not allowed here", Headers.of("Allow", methods));
  }

  private static ListingWork work(ListingDevice device) {
    return device.online().work();
  }

  static int limit(ReplicationQuery query) {
    return (int) Math.max(1, query.number("limit", LIMIT, LIMIT));
  }

  private static Response misplaced(ListingDevice device, ReplicationQuery query)
      throws ListingFault {
    int limit = limit(query);
    List<MisplacedMark> found = work(device).misplaced(query.hashOr("from", FIRST), limit + 1);
    List<MisplacedContainers.Marked> page = new ArrayList<>();
    for (MisplacedMark mark : found.subList(0, Math.min(limit, found.size()))) {
      ObjectPath path = mark.container();
      page.add(
          new MisplacedContainers.Marked(
              mark.hash(), path.account(), String.valueOf(path.container()), mark.changed()));
    }
    Optional<String> next =
        found.stream().skip(limit).findFirst().map(mark -> mark.hash().toString());
    return PeerAnswers.json(new MisplacedContainers(page, next));
  }

  /// The answer is one update of [UpdateBatch], so that rows always have the same form in JSON.
  private static Response misplacedRows(ListingDevice device, ReplicationQuery query)
      throws ListingFault {
    MisplacedRows.Position from =
        new MisplacedRows.Position(query.isTrue("deleted"), query.rowName("after"));
    Optional<MisplacedRows.Page> found =
        work(device).misplacedRows(query.hash("hash"), from, limit(query), ReplicationHandler.SCAN);
    if (found.isEmpty()) {
      return Response.empty(204);
    }
    ListingInfo container = found.get().container();
    Headers headers =
        Headers.of("Content-Type", ListingFormat.JSON.contentType())
            .set(BackendHeaders.POLICY_INDEX, container.policy());
    found
        .get()
        .next()
        .ifPresent(
            next ->
                headers.set(
                    BackendHeaders.NEXT_ROW,
                    "deleted=" + next.deleted() + "&after=" + PercentCoding.encode(next.after())));
    byte[] rows =
        UpdateBatch.encodeRows(
            List.of(new UpdateBatch.RowUpdate(container.path(), found.get().rows())));
    return new Response(200, headers, Body.of(rows));
  }

  private static CompletableFuture<Response> settle(ListingDevice device, ReplicationQuery query) {
    return work(device)
        .settleMisplaced(query.hash("hash"), query.timestamp("changed"))
        .thenApply(settled -> Response.empty(204));
  }

  /// The containers with an attribute that is true, or that has any value.
  private static Response containers(ListingDevice device, ReplicationQuery query)
      throws ListingFault {
    ObjectHash from = query.hashOr("from", FIRST);
    int limit = limit(query);
    ListingWork.FoundContainers found =
        query.has("having")
            ? work(device)
                .containersHaving(query.text("having"), from, limit, ReplicationHandler.SCAN)
            : work(device).containersWith(query.text("with"), from, limit, ReplicationHandler.SCAN);
    List<FoundContainers.Found> page =
        found.containers().stream()
            .map(
                one ->
                    new FoundContainers.Found(
                        one.path().account(),
                        String.valueOf(one.path().container()),
                        query.isTrue("digests") ? one.digest().toString() : ""))
            .toList();
    return PeerAnswers.json(new FoundContainers(page, found.next().map(ObjectHash::toString)));
  }

  private static Response accounts(ListingDevice device, ReplicationQuery query)
      throws ListingFault {
    List<String> shown = query.has("show") ? List.of(query.text("show").split(",")) : List.of();
    ListingWork.UsedAccounts found =
        work(device)
            .accounts(query.hashOr("from", FIRST), limit(query), ReplicationHandler.SCAN, shown);
    return PeerAnswers.json(
        new AccountsPage(
            found.accounts().stream()
                .map(
                    one ->
                        new AccountsPage.Account(
                            one.id().path().account(),
                            one.use().rows(),
                            one.use().objects(),
                            one.use().bytes(),
                            one.attributes()))
                .toList(),
            found.next().map(Object::toString).orElse(null)));
  }

  private static Response deletedAccounts(ListingDevice device, ReplicationQuery query)
      throws ListingFault {
    ListingWork.DeletedAccounts found =
        work(device)
            .deletedAccounts(query.hashOr("from", FIRST), limit(query), ReplicationHandler.SCAN);
    List<ReapableAccounts.Deleted> page = new ArrayList<>();
    for (ListingWork.DeletedAccount one : found.accounts()) {
      page.add(
          new ReapableAccounts.Deleted(
              one.id().hash(), one.id().path().account(), one.deleted(), one.containers()));
    }
    return PeerAnswers.json(new ReapableAccounts(page, found.next().map(ObjectHash::toString)));
  }
}
