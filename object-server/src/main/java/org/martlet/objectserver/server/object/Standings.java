package org.martlet.objectserver.server.object;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Standing;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.StoreFault;

/// Decides whether a device's word about a name counts, and tells that in every answer.
///
/// A device has no vote if it may lack what it once acknowledged: because it never had all that
/// others have, or has found a record of the name damaged since.
///
/// - Cost: only a name with a gap needs the device's threads.
public final class Standings {
  /// Each of these outweighs the ones before it.
  private static final List<Standing> BY_WEIGHT =
      List.of(Standing.VOTER, Standing.NEWCOMER, Standing.FILLING, Standing.LEFT);

  private final Primaries primaries;

  public Standings(Primaries primaries) {
    this.primaries = primaries;
  }

  /// Handles a request, and adds the standing to the answer. A voter must be one both before and
  /// after: meanwhile it may have been filled, found damage, or given the object away.
  public CompletableFuture<Response> answer(
      ObjectCall call, Function<ObjectCall, CompletableFuture<Response>> handler) {
    Device device = call.device();
    if (!device.gaps().concern(call.key())) {
      return told(call, handler);
    }
    return device
        .lane()
        .callAsync(
            () -> {
              device.gaps().closeFilled(call.key(), device.store());
              return told(call, handler);
            });
  }

  private CompletableFuture<Response> told(
      ObjectCall call, Function<ObjectCall, CompletableFuture<Response>> handler) {
    Standing before = of(call);
    return CompletableFuture.completedFuture(call)
        .thenCompose(handler)
        .handle(
            (answer, failure) -> {
              Response response = failure == null ? answer : Answers.of(failure);
              heavier(heavier(before, of(call)), Standing.of(response.headers()))
                  .write(response.headers());
              return response;
            });
  }

  private static Standing heavier(Standing one, Standing other) {
    return BY_WEIGHT.indexOf(other) > BY_WEIGHT.indexOf(one) ? other : one;
  }

  /// Never blocks.
  Standing of(ObjectCall call) {
    if (hasLeft(primaries, call)) {
      return Standing.LEFT;
    }
    if (mayLack(call)) {
      return Standing.FILLING;
    }
    boolean isNew = primaries.isNewcomer(call.key().policy(), call.key().hash(), call.device());
    return isNew ? Standing.NEWCOMER : Standing.VOTER;
  }

  private static boolean hasLeft(Primaries primaries, ObjectCall call) {
    ObjectKey key = call.key();
    return !primaries.isPrimary(key.policy(), key.hash(), call.device())
        && !primaries.wasPrimary(key.policy(), key.hash(), call.device());
  }

  private static boolean mayLack(ObjectCall call) {
    return !call.device().store().knowsAll(call.key().policy())
        || (!call.beginsAnew() && call.device().gaps().concern(call.key()));
  }

  /// Notes a gap from before the device was opened, if a missing record is one. Blocks.
  static void noteIfLost(Device device, ObjectKey record) throws StoreFault {
    if (device.store().isQuarantined(record)) {
      device.gaps().add(record);
    }
  }

  /// @throws Refused 410 if others decide about the object
  static void mustBePrimary(Primaries primaries, ChangeCall call) {
    if (hasLeft(primaries, call.object())) {
      throw new Refused(410, "The drive is no primary of the object any more");
    }
  }

  /// Neither step of an exclusive write may use a device that could have forgotten a promise: a
  /// replica might have brought back an older one, and the device would then accept an outdated
  /// change. Blocks.
  ///
  /// @throws Refused 503 if it could have forgotten one
  static void mustKnowAll(ChangeCall call) throws StoreFault {
    DeviceStore store = call.device().store();
    noteIfLost(call.device(), store.current(call.key().own()));
    noteIfLost(call.device(), call.key().with(Facet.CLAIM, Timestamp.ZERO));
    noteIfLost(call.device(), call.key().fence());
    mustLackNothing(call);
  }

  /// The same by the gaps that are known. Never blocks.
  static void mustLackNothing(ChangeCall call) {
    if (mayLack(call.object())) {
      throw new Refused(503, "The drive may still lack data that others have");
    }
  }
}
