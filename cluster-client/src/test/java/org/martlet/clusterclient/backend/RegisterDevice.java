package org.martlet.clusterclient.backend;

import com.google.common.collect.Sets;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendPath;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Claim;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Fence;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Standing;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordClocks;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;

/// One of the [RegisterDevices]. It answers as an object server does for objects without versions:
/// see that server's `Planner` and handlers. A content is its own ETag.
final class RegisterDevice {
  static final PathHasher HASHER = new PathHasher("pre", "suf");

  private record Merged(ObjectHash name, RecordClocks clocks) {}

  private final Map<ObjectHash, RegisterState> states = new HashMap<>();

  private record StoredFence(Timestamp at, Fence fence) {}

  private final Map<ObjectHash, StoredFence> fences = new HashMap<>();

  /// The changes that other devices have brought.
  private final Set<Merged> merged = new HashSet<>();

  /// The versions that proxies have stored here. A real device keeps them behind later ones.
  private final Set<Merged> versions = new HashSet<>();

  private final LongSupplier nanos;
  private long started;

  /// False from a wipe until the device is filled.
  boolean knowsAll = true;

  /// @param started when its memory begins
  RegisterDevice(LongSupplier nanos, long started) {
    this.nanos = nanos;
    this.started = started;
  }

  void restart() {
    merged.clear();
    started = nanos.getAsLong();
  }

  RegisterState state(ObjectHash name) {
    return states.getOrDefault(name, RegisterState.NONE);
  }

  /// Takes over what another device has, as replication does.
  void merge(RegisterDevice other) {
    other.states.forEach(this::merge);
    other.fences.forEach(this::keep);
  }

  private void keep(ObjectHash name, StoredFence fence) {
    fences.merge(name, fence, (old, other) -> other.at().isAfter(old.at()) ? other : old);
  }

  void merge(ObjectHash name, RegisterState brought) {
    RegisterState old = state(name);
    states.put(name, old.merge(brought));
    if (!state(name).clocks().equals(old.clocks())) {
      merged.add(new Merged(name, state(name).clocks()));
    }
  }

  Response answer(Request request, byte[] bytes, Standing standing) {
    String body = new String(bytes, StandardCharsets.UTF_8);
    if (request.rawPath().contains("/replication/")) {
      return replicate(request, body, standing);
    }
    Response response =
        List.of("GET", "HEAD").contains(request.method())
            ? read(state(name(request)), request)
            : change(name(request), decode(request), body, standing);
    Fence fence =
        fences.getOrDefault(name(request), new StoredFence(Timestamp.ZERO, Fence.NONE)).fence();
    if (request.headers().contains(BackendHeaders.CLAIM)) {
      fence.fields().forEach(response.headers()::set);
    } else if (state(name(request)).isRecord() && fence.excludes(state(name(request)).at())) {
      response.headers().set(BackendHeaders.FENCED, "true");
    }
    standing.write(response.headers());
    return response;
  }

  /// The answer to an upload before its body; empty means consent.
  Optional<Response> beforeBody(Request request, Standing standing) {
    RegisterState old = state(name(request));
    DeviceChange change = decode(request);
    Optional<Response> refusal =
        isForbidden(old, change) || (change.isTentative() && !change.at().isAfter(old.newest()))
            ? Optional.of(tooEarly(old, change))
            : refusal(old, change, standing);
    refusal.ifPresent(response -> standing.write(response.headers()));
    return refusal;
  }

  private static ObjectHash name(Request request) {
    return HASHER.hash(BackendPath.parseObject(request.rawPath(), false).path());
  }

  private static DeviceChange decode(Request request) {
    return CommandCodec.decode(request.method(), request.headers());
  }

  private static Response read(RegisterState state, Request request) {
    if (request.headers().contains(BackendHeaders.LATEST_CLOCK)) {
      return stored(204, Timestamp.max(state.newest(), state.promised()));
    }
    Headers headers =
        state
            .head()
            .set(BackendHeaders.STATE, state.isRecord() ? state.frame() : ShownState.NO_RECORD);
    if (state.content().isEmpty()) {
      return Response.empty(404, headers);
    }
    byte[] bytes = state.content().get().getBytes(StandardCharsets.UTF_8);
    headers
        .set("ETag", state.content().get())
        .set("Content-Length", bytes.length)
        .set("X-Timestamp", state.posted().normal())
        .set(BackendHeaders.CONTENT_TYPE_TIMESTAMP, state.at().internal())
        .set(BackendHeaders.CRC32C, FakeDevice.crc(bytes))
        .set(RegisterDevices.NOTE, state.note());
    return new Response(
        200, headers, request.method().equals("GET") ? Body.of(bytes) : Body.empty());
  }

  private Optional<Response> refusal(RegisterState old, DeviceChange change, Standing standing) {
    boolean isClaim = change.command() instanceof Claim;
    if (isClaim && standing == Standing.LEFT) {
      return Optional.of(Response.empty(410));
    }
    if ((isClaim || change.isClaimed()) && !knowsAll) {
      return Optional.of(Response.empty(503));
    }
    if (change.isClaimed()
        && !(old.promised().equals(change.promise()) && change.claimed().contains(old.at()))) {
      return Optional.of(Response.empty(409));
    }
    if (change.command() instanceof Post && old.content().isEmpty()) {
      return Optional.of(Response.empty(404, old.head()));
    }
    Timestamp bar =
        switch (change.command()) {
          case Claim claim ->
              claim.promises() ? Timestamp.max(old.promised(), old.newest()) : Timestamp.ZERO;
          case Post post -> old.newest();
          default -> old.at();
        };
    return change.at().isAfter(bar) ? Optional.empty() : Optional.of(conflict(bar));
  }

  private Response change(ObjectHash name, DeviceChange change, String body, Standing standing) {
    RegisterState old = state(name);
    Timestamp at = change.at();
    RegisterState wanted =
        switch (change.command()) {
          case Put put -> RegisterState.written(at, Optional.of(body), note(put.attributes()));
          case Delete delete -> RegisterState.written(at, Optional.empty(), "");
          case Post post -> old.noting(at, note(post.attributes()));
          case Claim claim -> claim.promises() ? old.promising(at) : old;
          default -> throw new UnsupportedOperationException(change.toString());
        };
    boolean isStreamed = change.command() instanceof Put put && put.transfer().hasTrailers();
    if (isForbidden(old, change)
        || (change.heedsPromises() && !at.isAfter(old.at()))
        || (change.isTentative() && !isStreamed && !at.isAfter(old.newest()))) {
      return withPast(tooEarly(old, change), name, wanted.clocks());
    }
    Optional<Response> refusal = refusal(old, change, standing);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (change.command() instanceof Claim claim && claim.fence().isPresent()) {
      if (old.promised().isAfter(at) && claim.fence().get().at().equals(at)) {
        return conflict(old.promised());
      }
      keep(name, new StoredFence(at, claim.fence().get()));
    }
    states.put(name, old.merge(wanted));
    if (change.command().addsVersion()) {
      versions.add(new Merged(name, wanted.clocks()));
    }
    return switch (change.command()) {
      case Claim claim -> promise(old);
      case Put put -> stored(201, state(name).newest());
      case Post post -> stored(202, state(name).newest());
      default -> stored(old.content().isEmpty() ? 404 : 204, state(name).newest());
    };
  }

  private static boolean isForbidden(RegisterState old, DeviceChange change) {
    return change.heedsPromises() && old.promised().isAfter(change.at());
  }

  private static Response tooEarly(RegisterState old, DeviceChange change) {
    Response refusal = conflict(old.newest());
    if (isForbidden(old, change)) {
      refusal.headers().set(BackendHeaders.PROMISED, old.promised().internal());
    }
    return refusal;
  }

  private Response withPast(Response refusal, ObjectHash name, RecordClocks change) {
    if (state(name).clocks().equals(change)
        || Sets.union(merged, versions).contains(new Merged(name, change))) {
      refusal.headers().set(BackendHeaders.HELD, "true");
    } else if (!refusal.headers().contains(BackendHeaders.PROMISED)
        || state(name).at().isAfter(change.data().timestamp())) {
      refusal.headers().set(BackendHeaders.NOT_HELD_FOR, (nanos.getAsLong() - started) / 1_000_000);
    }
    return refusal;
  }

  private static Response promise(RegisterState state) {
    Headers told = state.head().set(BackendHeaders.DATA_TIMESTAMP, state.at().internal());
    told.set(BackendHeaders.PROMISED, state.promised().internal());
    state.content().ifPresent(etag -> told.set("ETag", etag));
    return Response.empty(202, told);
  }

  /// The requests of a write-back.
  private Response replicate(Request request, String body, Standing standing) {
    if (request.method().equals("PUT")) {
      String[] frame = body.split(" ");
      ObjectHash name = ObjectHash.parse(frame[0]);
      MergeResult result = new MergeResult(MergeResult.Outcome.NOT_PRIMARY, null);
      if (standing != Standing.LEFT) {
        merge(name, RegisterState.ofFrame(frame[1]));
        result = new MergeResult(MergeResult.Outcome.MERGED, state(name).clocks());
      }
      return ok(MergeResult.encode(List.of(result)));
    }
    ObjectHash name =
        ObjectHash.parse(request.rawQuery().replaceFirst(".*&(from|hash)=(\\w+).*", "$2"));
    RegisterState state = state(name);
    if (request.rawPath().endsWith("/records")) {
      RecordEntry entry = new RecordEntry(name, state.clocks(), 1);
      return ok(RecordList.encode(state.isRecord() ? List.of(entry) : List.of()));
    }
    return state.isRecord()
        ? ok((name + " " + state.frame()).getBytes(StandardCharsets.UTF_8))
        : Response.empty(404);
  }

  private static Response ok(byte[] body) {
    return new Response(200, new Headers(), Body.of(body));
  }

  private static Response conflict(Timestamp stored) {
    return stored(409, stored);
  }

  private static Response stored(int status, Timestamp newest) {
    return Response.empty(status, Headers.of(BackendHeaders.STORED_TIMESTAMP, newest.internal()));
  }

  private static String note(Headers attributes) {
    return attributes.getOr(RegisterDevices.NOTE, "");
  }
}
