package org.martlet.objectserver.server.peer;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Refused;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ReadBuffers;

/// `/<device>/replication/…`: the requests between replicas,
/// `docs/internals/protocol/replication.md`.
public final class ReplicationHandler {
  private final DigestExchange digests;
  private final RecordReads reads;
  private final RecordMerger merger;
  private final BatchMerge merges;
  private final ForgetHandler forgets;
  private final RepairHandler repairs;
  private final ExpiringHandler expiring;
  private final PassHandler passes;
  private final QueueHandler queue;
  private final MirrorHandler mirrors;
  private final ReferenceHandler references;
  private final Incoming incoming;

  public ReplicationHandler(
      DigestExchange digests,
      RecordReads reads,
      RecordMerger merger,
      ForgetHandler forgets,
      DeviceQueries queries,
      Incoming incoming) {
    this.digests = digests;
    this.reads = reads;
    this.merger = merger;
    this.merges = new BatchMerge(merger, incoming.budget(), incoming.buffers());
    this.forgets = forgets;
    this.repairs = queries.repairs();
    this.expiring = queries.expiring();
    this.passes = queries.passes();
    this.queue = queries.queue();
    this.mirrors = queries.mirrors();
    this.references = queries.references();
    this.incoming = incoming;
  }

  /// Handlers for requests about a whole device.
  public record DeviceQueries(
      RepairHandler repairs,
      ExpiringHandler expiring,
      PassHandler passes,
      QueueHandler queue,
      MirrorHandler mirrors,
      ReferenceHandler references) {}

  /// Memory for incoming data.
  public record Incoming(BodyBudget budget, ReadBuffers buffers) {}

  /// Knows the storage policies.
  public interface PolicyCheck {
    /// @throws Refused 503 if there is no policy with this index
    int check(String index);
  }

  public CompletableFuture<Response> handle(
      Request request, Device device, String what, PolicyCheck policies) {
    ReplicationQuery query = new ReplicationQuery(request.rawQuery());
    String asked = request.method() + " " + what;
    return switch (asked) {
      case "GET repairs" -> repairs.list(device, query);
      case "GET losses" -> RepairHandler.losses(device);
      case "POST checked" -> {
        device.store().checked(Duration.ofMillis(query.number("ago", 0, Long.MAX_VALUE)));
        yield CompletableFuture.completedFuture(Response.empty(204));
      }
      case "GET expiring" -> expiring.list(device, query);
      case "POST in-touch" ->
          passes.inTouch(
              device,
              policy(query, "policy", policies).orElse(0),
              policy(query, "whole", policies));
      case "GET queue" -> queue.list(device, query);
      case "POST queue" -> queue.take(device, request.body());
      case "POST queued" -> queue.compare(device, request.body());
      case "GET mirrors" -> mirrors.queues(device);
      case "GET mirror-entries" -> mirrors.entries(device, query);
      case "POST mirror-entries" -> mirrors.compare(device, request.body());
      case "POST references" -> references.ask(device, request.body());
      case "GET replaced" -> references.notes(device, query);
      case "POST replaced" -> references.take(device, request.body());
      case "GET format" ->
          CompletableFuture.completedFuture(
              Response.json(new DeviceFormat(device.store().format())));
      case "GET compaction" -> compaction(device);
      case "POST compaction" -> {
        device.store().compactFully();
        yield compaction(device);
      }
      default -> {
        String index = query.text("policy");
        int policy = policies.check(index == null ? "0" : index);
        yield ofPolicy(asked, request.body(), device, policy, query, what);
      }
    };
  }

  private static CompletableFuture<Response> compaction(Device device) {
    return CompletableFuture.completedFuture(device.store().fullCompaction().response());
  }

  private static OptionalInt policy(ReplicationQuery query, String name, PolicyCheck policies) {
    @Nullable String policy = query.text(name);
    return policy == null ? OptionalInt.empty() : OptionalInt.of(policies.check(policy));
  }

  private CompletableFuture<Response> ofPolicy(
      String asked, Body body, Device device, int policy, ReplicationQuery query, String what) {
    return switch (asked) {
      case "GET roots" -> digests.roots(device, policy, query);
      case "POST roots" -> digests.differing(device, policy, query, body);
      case "GET leaves" -> digests.leaves(device, policy, query);
      case "GET records" -> reads.records(device, policy, query);
      case "GET last-scan" -> passes.lastScan(device, policy);
      case "POST last-scan" -> passes.scanned(device, policy);
      case "GET mark" -> reads.mark(device);
      case "GET tombstones" -> reads.tombstones(device, policy, query);
      case "POST fetch" -> reads.fetch(device, policy, query, body);
      case "POST entries" -> reads.lookUp(device, policy, body, RecordLookups::entries);
      case "POST heads" -> reads.lookUp(device, policy, body, RecordLookups::heads);
      case "POST containers" -> reads.lookUp(device, policy, body, RecordLookups::containers);
      case "GET record" -> reads.record(device, policy, query);
      case "PUT record" ->
          SingleMerge.receive(
              merger,
              incoming.budget(),
              incoming.buffers(),
              device,
              policy,
              addressee(query),
              body);
      case "POST merge" -> merges.merge(device, policy, addressee(query), body);
      case "POST forget" -> forgets.forget(device, policy, query, body);
      case "POST repairs" -> repairs.add(device, policy, body);
      default -> throw notAllowed(what);
    };
  }

  private static Refused notAllowed(String what) {
    @Nullable String methods =
        switch (what) {
          case "roots",
              "repairs",
              "queue",
              "replaced",
              "mirror-entries",
              "compaction",
              "last-scan" ->
              "GET, POST";
          case "leaves", "records", "mark", "tombstones", "expiring", "mirrors", "format" -> "GET";
          case "record" -> "GET, PUT";
          case "fetch", "entries", "heads", "containers" -> "POST";
          case "merge", "forget", "in-touch", "queued", "references" -> "POST";
          default -> null;
        };
    return methods == null
        ? new Refused(404, "Replicas have no word " + what)
        : new Refused(
            405, "The method is not allowed for this resource.", Headers.of("Allow", methods));
  }

  private static RecordMerger.Addressee addressee(ReplicationQuery query) {
    if ("true".equals(query.text("stand_in"))) {
      return RecordMerger.Addressee.STAND_IN;
    }
    return "true".equals(query.text("former"))
        ? RecordMerger.Addressee.VOTER
        : RecordMerger.Addressee.PRIMARY;
  }
}
