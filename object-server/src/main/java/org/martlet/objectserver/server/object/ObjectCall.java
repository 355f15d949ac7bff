package org.martlet.objectserver.server.object;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.StoreFault;

/// A request for one object, with its parsed path and policy.
///
/// @param key of the record that the request means; the object's own until that is known
/// @param beginsAnew see [org.martlet.objectserver.server.device.Primaries#beginsAnew]
public record ObjectCall(
    ServerRequest server, Device device, ObjectPath path, ObjectKey key, boolean beginsAnew) {
  Headers headers() {
    return server.request().headers();
  }

  /// The same about another record of the object.
  ObjectCall with(ObjectKey other) {
    return new ObjectCall(server, device, path, other, beginsAnew);
  }

  /// The record that a read means: the version in the request, or the current one. Blocks.
  ObjectKey shown() throws StoreFault {
    Optional<VersionId> named = BackendFields.version(headers());
    return named.isPresent()
        ? VersionKeys.key(key, named.get())
        : device.store().current(key.own());
  }

  /// The moment for which a read wants the state: that in the request, if it has one.
  Timestamp readTime(InstantSource clock) {
    return BackendFields.timestamp(headers(), BackendHeaders.TIMESTAMP)
        .orElseGet(() -> Timestamp.of(clock.instant()));
  }

  /// The state of the object on this device. Blocks.
  Optional<ObjectState> stored() throws StoreFault {
    Optional<ObjectState> state = afterDamage(this::read);
    if (state.flatMap(found -> found.data().loss()).equals(Optional.of(Loss.NAME))) {
      device.store().losses().name(key, path);
      return afterDamage(this::read);
    }
    return state;
  }

  private Optional<ObjectState> read() throws StoreFault {
    return device.store().read(key).map(object -> object.record().state());
  }

  interface Read<T> {
    T run() throws StoreFault;
  }

  /// If a read finds damage, repeats it on what has taken the record's place.
  ///
  /// @throws Refused 503 if nothing could take it
  static <T> T afterDamage(Read<T> read) throws StoreFault {
    for (int attempt = 0; attempt < 2; attempt++) {
      try {
        return read.run();
      } catch (StoreFault.Damaged reported) {
        // The store has logged it.
      }
    }
    throw new Refused(503, "The drive's replica is damaged");
  }

  /// Whether a read treats an expired object as if it had not expired.
  boolean opensExpired() {
    return BackendFields.opensExpired(headers());
  }
}
