package org.martlet.objectserver.server.object;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Standing;
import org.martlet.objectserver.server.device.BodyLayout;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;

/// GET and HEAD of an object.
///
/// A missing object is 404 whatever the conditions say: another replica may have it.
public final class ReadHandler {
  private final Primaries primaries;
  private final ResponseBodies bodies;
  private final InstantSource clock;
  private final RandomGenerator random;

  public ReadHandler(
      Primaries primaries, ResponseBodies bodies, InstantSource clock, RandomGenerator random) {
    this.primaries = primaries;
    this.bodies = bodies;
    this.clock = clock;
    this.random = random;
  }

  public CompletableFuture<Response> get(ObjectCall call) {
    Timestamp now = call.readTime(clock);
    return call.device().lane().call(() -> ObjectCall.afterDamage(() -> open(call, now)));
  }

  public CompletableFuture<Response> head(ObjectCall call) {
    if (BackendFields.isTrue(call.headers(), BackendHeaders.STATE_ONLY)) {
      return state(call);
    }
    if (call.headers().contains(BackendHeaders.LATEST_CLOCK)) {
      return TentativeChanges.tell(call);
    }
    Timestamp now = call.readTime(clock);
    return call.device().lane().call(() -> look(call, now));
  }

  /// Answers from the index alone. Every read asks this, so a name that is in memory does not wait
  /// for a thread of the device.
  private CompletableFuture<Response> state(ObjectCall call) {
    ObjectKey own = call.key().own();
    Optional<ObjectClocks> known =
        call.headers().contains(BackendHeaders.VERSIONED)
                || call.headers().contains(BackendHeaders.OBJECT_VERSION)
                || call.device().store().mayHaveFence(own)
            ? Optional.empty()
            : call.device().store().peek(own);
    if (known.isEmpty()) {
      return call.device().lane().call(() -> lookUpState(call));
    }
    call.device().checkAnswersQuickly();
    return CompletableFuture.completedFuture(
        state(own, known.get(), StateDigests.of(own, known, List.of())));
  }

  private Response lookUpState(ObjectCall call) throws StoreFault {
    call.device().checkAnswers();
    ObjectKey shown = call.shown();
    ObjectClocks clocks = found(call, shown, call.device().store().lookup(shown)).clocks();
    Response response = state(shown, clocks, StateDigests.of(call, shown, Optional.of(clocks)));
    Fences.mark(call, clocks.data(), response.headers());
    return response;
  }

  private static Response state(ObjectKey shown, ObjectClocks clocks, String digest) {
    Headers headers = Answers.clocks(shown, clocks).add(BackendHeaders.STATE, digest);
    clocks.loss().ifPresent(any -> Standing.FILLING.write(headers));
    return Response.empty(clocks.isLive() ? 204 : 404, headers);
  }

  private Response look(ObjectCall call, Timestamp now) throws StoreFault {
    call.device().checkAnswers();
    ObjectKey shown = call.shown();
    ObjectState state = found(call, shown, call.with(shown).stored());
    Headers headers = headersIfShown(call, new ObjectRecord(shown, call.path(), state), now);
    madeCurrent(call).ifPresent(at -> headers.set(BackendHeaders.MADE_CURRENT, at.internal()));
    int status = status(call, state);
    if (status == 200) {
      headers.set("Content-Length", LossRecords.size(state.data()));
    }
    return Response.empty(status, headers);
  }

  static Optional<Timestamp> madeCurrent(ObjectCall call) throws StoreFault {
    DeviceStore store = call.device().store();
    ObjectKey own = call.key().own();
    if (!store.hasVersions(own)) {
      return Optional.empty();
    }
    return store
        .lookup(own.with(Facet.CHOICE, Timestamp.ZERO))
        .map(IndexedObject::clocks)
        .filter(ObjectClocks::isLive)
        .map(ObjectClocks::data);
  }

  private Response open(ObjectCall call, Timestamp now) throws StoreFault {
    call.device().checkAnswers();
    ObjectKey shown = call.shown();
    OpenObject object = found(call, shown, call.device().store().open(shown));
    boolean handedOver = false;
    try {
      ObjectRecord record = object.object().record();
      ObjectState state = record.state();
      if (state.data().loss().isPresent()) {
        ObjectState named = found(call, shown, call.with(shown).stored());
        if (named.data().loss().isEmpty()) {
          return open(call, now);
        }
        throw Answers.lost(
            named, headersIfShown(call, record.withState(named), now).remove("Content-Type"));
      }
      Headers headers = headersIfShown(call, record, now);
      headers.set(BackendHeaders.CRC32C, HexFormat.of().toHexDigits(object.crc32c()));
      int status = status(call, state);
      if (status != 200 || state.data().isCoded()) {
        return Response.empty(status, headers);
      }
      RangeSelection selection = selection(call, state);
      handedOver = selection instanceof RangeSelection.Unsatisfiable ? false : object.size() > 0;
      return answer(call, object, headers, selection);
    } finally {
      if (!handedOver) {
        object.close();
      }
    }
  }

  /// @throws Refused 404 if there is no record
  private <T> T found(ObjectCall call, ObjectKey key, Optional<T> record) throws StoreFault {
    if (record.isPresent()) {
      return record.get();
    }
    Standings.noteIfLost(call.device(), key);
    String state = StateDigests.of(call, key, Optional.empty());
    Headers headers = Headers.of(BackendHeaders.STATE, state);
    if (state.equals(ShownState.NO_RECORD)
        && !primaries.isPrimary(key.policy(), key.hash(), call.device())) {
      // A former primary hands its objects over one by one.
      Standing.LEFT.write(headers);
    }
    throw Answers.notFound(headers);
  }

  /// @throws Refused 404 if clients see no object; 503 if the attributes are lost
  private static Headers headersIfShown(ObjectCall call, ObjectRecord record, Timestamp now)
      throws StoreFault {
    ObjectState state = record.state();
    ObjectClocks clocks = state.clocks();
    String digest = StateDigests.of(call, record.key(), Optional.of(clocks));
    if (LossRecords.lacksAttributes(state)) {
      throw Answers.lost(
          state, Answers.clocks(record.key(), clocks).add(BackendHeaders.STATE, digest));
    }
    boolean ended =
        state.registers().isRemoved()
            || Expiry.hasPassed(state, now)
            || (Expiry.hides(state, now)
                && !call.headers().contains(BackendHeaders.OBJECT_VERSION));
    if (!state.isLive() || (!call.opensExpired() && ended)) {
      Headers told = Answers.clocks(record.key(), clocks).add(BackendHeaders.STATE, digest);
      if (state.data().isMarker()) {
        madeCurrent(call).ifPresent(at -> told.set(BackendHeaders.MADE_CURRENT, at.internal()));
      }
      Fences.mark(call, clocks.data(), told);
      throw Answers.notFound(told);
    }
    Headers headers = headers(record).add(BackendHeaders.STATE, digest);
    clocks.loss().ifPresent(any -> Standing.FILLING.write(headers));
    Fences.mark(call, clocks.data(), headers);
    return headers;
  }

  private static RangeSelection selection(ObjectCall call, ObjectState state) {
    @Nullable String ignore = call.headers().get(BackendHeaders.IGNORE_RANGE);
    boolean ignored =
        ignore != null
            && ObjectHeaders.firstOf(ignore, state.data().headers(), state.metadata().headers())
                != null;
    @Nullable String frames = call.headers().get(BackendHeaders.ENCRYPTED_RANGE);
    @Nullable String range =
        frames != null && isEncrypted(state) ? frames : call.headers().get("Range");
    return RangeSelection.of(ignored ? null : range, state.data().size());
  }

  private Response answer(
      ObjectCall call, OpenObject object, Headers headers, RangeSelection selection)
      throws StoreFault {
    long size = object.size();
    return switch (selection) {
      case RangeSelection.Whole whole ->
          size == 0
              ? Response.empty(200, headers)
              : body(200, headers, call, object, BodyLayout.of(new ByteRange(0, size)));
      case RangeSelection.Unsatisfiable none -> {
        headers.set("Content-Range", "bytes */" + size);
        yield new Response(416, headers, Body.empty());
      }
      case RangeSelection.Parts parts ->
          body(206, headers, call, object, layout(call, parts.ranges(), headers, size));
    };
  }

  private BodyLayout layout(ObjectCall call, List<ByteRange> ranges, Headers headers, long size) {
    if (ranges.size() == 1) {
      headers.set("Content-Range", ranges.getFirst().contentRange(size));
      return BodyLayout.of(ranges.getFirst());
    }
    // No writer can foresee it, and all devices agree on it: another one can continue the body.
    String seed = call.headers().getOr(BackendHeaders.TRANSACTION, "" + random.nextLong());
    String boundary = Md5.hex(seed.getBytes(StandardCharsets.UTF_8));
    String type = headers.getOr("Content-Type", "application/octet-stream");
    headers.set("Content-Type", "multipart/byteranges;boundary=" + boundary);
    return BodyLayout.multipart(ranges, boundary, type, size);
  }

  private Response body(
      int status, Headers headers, ObjectCall call, OpenObject object, BodyLayout layout)
      throws StoreFault {
    return new Response(
        status, headers, bodies.of(call.server(), call.device(), object, layout, headers));
  }

  /// Only the reader of an encrypted object can know its ETag, on which dates depend, too.
  private static int status(ObjectCall call, ObjectState state) {
    return isEncrypted(state)
        ? 200
        : Conditions.in(call.headers()).status(conditionalEtag(call, state), modified(state));
  }

  private static boolean isEncrypted(ObjectState state) {
    return state.data().headers().get(Attributes.CRYPTO) != null;
  }

  private static String conditionalEtag(ObjectCall call, ObjectState state) {
    @Nullable String isAt = call.headers().get(BackendHeaders.ETAG_IS_AT);
    @Nullable String other =
        isAt == null
            ? null
            : ObjectHeaders.firstOf(isAt, state.data().headers(), state.metadata().headers());
    return other == null ? Forms.shownEtag(state.data()) : other;
  }

  private static long modified(ObjectState state) {
    return state.metadata().timestamp().secondsRoundedUp();
  }

  private static Timestamp newest(ObjectState state) {
    Timestamp headers =
        Timestamp.max(state.contentType().timestamp(), state.metadata().timestamp());
    return Timestamp.max(state.data().timestamp(), headers);
  }

  /// The headers of a live object, for every kind of read.
  static Headers headers(ObjectRecord record) {
    ObjectState state = record.state();
    Timestamp data = state.data().timestamp();
    Headers headers = new Headers();
    headers.add("Content-Type", state.contentType().value());
    ObjectHeaders.show(state, headers);
    headers
        .add("Last-Modified", HttpDate.format(modified(state)))
        .add("Accept-Ranges", "bytes")
        .add("X-Timestamp", state.metadata().timestamp().normal())
        .add(BackendHeaders.STORED_TIMESTAMP, newest(state).internal())
        .add(BackendHeaders.DATA_TIMESTAMP, data.internal())
        .add(BackendHeaders.CONTENT_TYPE_TIMESTAMP, state.contentType().timestamp().internal())
        .add(BackendHeaders.DURABLE_TIMESTAMP, data.internal());
    if (!record.key().isOwn()) {
      headers.add(BackendHeaders.OBJECT_VERSION, VersionKeys.version(record.key()).toString());
    }
    if (!state.registers().isEmpty()) {
      RegisterKinds.write(state.registers(), headers);
      IntentHandler.intentOf(record.key(), state).ifPresent(intent -> intent.write(headers));
      if (state.registers().isRemoved()) {
        headers.set(Expiry.DELETE_AT, state.deleteAt());
      }
    }
    return headers;
  }
}
