package org.martlet.objectserver.server.fragment;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.ItemList;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.object.Answers;
import org.martlet.objectserver.server.object.ResponseBodies;
import org.martlet.objectserver.server.peer.PeerAnswers;
import org.martlet.objectserver.server.peer.ReplicationHandler;
import org.martlet.objectserver.server.peer.ReplicationQuery;
import org.martlet.objectserver.server.peer.WholeBody;

/// `/<device>/fragments/…`: gives each request to the class that answers it.
///
/// - Threads: any; does not block.
public final class FragmentHandler {
  private static final int MAX_ITEMS = FragmentLists.MAX_ITEMS;

  private final PathHasher hasher;
  private final FragmentHomes homes;
  private final BodyBudget budget;
  private final ReadBuffers buffers;
  private final FragmentReads reads;
  private final FragmentPages pages;
  private final FragmentDrops drops;

  public FragmentHandler(
      PathHasher hasher,
      FragmentHomes homes,
      BodyBudget budget,
      ResponseBodies bodies,
      InstantSource clock) {
    this.hasher = hasher;
    this.homes = homes;
    this.budget = budget;
    this.buffers = bodies.buffers();
    this.reads = new FragmentReads(homes, bodies);
    this.pages = new FragmentPages(hasher, homes, new WholeBody(budget), buffers);
    this.drops = new FragmentDrops(homes, clock);
  }

  /// @param what the path after the prefix
  public CompletableFuture<Response> handle(
      ServerRequest server, Device device, String what, ReplicationHandler.PolicyCheck policies) {
    try {
      return route(server, device, server.request().method() + " " + what, policies)
          .exceptionally(Answers::of);
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(Answers.of(refused));
    }
  }

  private CompletableFuture<Response> route(
      ServerRequest server, Device device, String asked, ReplicationHandler.PolicyCheck policies) {
    ReplicationQuery query = new ReplicationQuery(server.request().rawQuery());
    if (asked.equals("POST hints")) {
      List<FragmentHint> hints =
          device.fragments().hints().take((int) query.number("limit", 1, MAX_ITEMS));
      return CompletableFuture.completedFuture(PeerAnswers.of(FragmentLists.HINTS.encode(hints)));
    }
    FragmentCall call =
        new FragmentCall(server, device, policies.check(query.required("policy")), query);
    server.concerns(call.policy());
    DeviceLane lane = device.lane();
    return switch (asked) {
      case "PUT fragment" -> new FragmentPut(call, hasher).receive(homes, budget, buffers);
      case "GET fragment" -> lane.call(() -> reads.get(call));
      case "GET body" -> lane.call(() -> reads.look(call));
      case "GET list" -> lane.call(() -> reads.list(call));
      case "POST list" ->
          with(call, FragmentLists.RANGES, some -> lane.call(() -> reads.list(call, some)));
      case "POST read" -> with(call, FragmentLists.NAMES, some -> pages.read(call, some));
      case "POST write" -> pages.write(call);
      case "GET digests" -> lane.call(() -> reads.digests(call));
      case "POST digests" ->
          with(call, FragmentLists.PARTITIONS, some -> lane.call(() -> reads.digests(call, some)));
      case "POST garbage" ->
          with(call, FragmentLists.BODIES, some -> lane.callAsync(() -> drops.garbage(call, some)));
      case "POST pin" ->
          with(call, FragmentLists.BODIES, some -> lane.call(() -> drops.pin(call, some)));
      case "POST handed-over" ->
          with(
              call,
              FragmentLists.NAMES,
              some -> lane.callAsync(() -> drops.handedOver(call, some)));
      case "POST missed" -> with(call, FragmentLists.NAMES, some -> missed(call, some));
      case "POST hold" -> hold(call);
      case "GET hold" -> isHeld(call);
      default -> throw new Refused(400, "Fragments have no request " + asked);
    };
  }

  private static CompletableFuture<Response> hold(FragmentCall call) {
    call.holds().hold(call.query().parsed("name", BodyName::parse));
    return CompletableFuture.completedFuture(Response.empty(204));
  }

  private static CompletableFuture<Response> isHeld(FragmentCall call) {
    boolean isHeld = call.holds().isHeld(call.query().parsed("name", BodyName::parse));
    return CompletableFuture.completedFuture(
        Response.empty(204, Headers.of(BackendHeaders.HELD, Boolean.toString(isHeld))));
  }

  private static CompletableFuture<Response> missed(FragmentCall call, List<FragmentName> names) {
    names.forEach(name -> call.hint(name, FragmentHint.Reason.MISSED));
    return CompletableFuture.completedFuture(Response.empty(202));
  }

  /// Reads the list in the request's body.
  private <T> CompletableFuture<Response> with(
      FragmentCall call, ItemList<T> form, Function<List<T>, CompletableFuture<Response>> then) {
    return new WholeBody(budget)
        .read(
            call.device(),
            call.server().request().body(),
            Math.toIntExact(form.bytes(MAX_ITEMS)),
            bytes -> then.apply(form.decode(bytes, MAX_ITEMS)));
  }
}
