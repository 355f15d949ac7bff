package org.martlet.clusterclient.backend;

import org.martlet.clusterclient.object.Target;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.LockableVersion;

/// An object of policy 0 whose changes leave the listings alone.
public record NamedTarget(ObjectPath path, boolean keepsVersions) implements Target {
  public NamedTarget(ObjectPath path) {
    this(path, false);
  }

  @Override
  public int policy() {
    return 0;
  }

  @Override
  public Timestamp unique(Timestamp at) {
    return new Timestamp(at.ticks(), LockableVersion.offset(1, false));
  }

  @Override
  public BackendRequest request(DeviceChange change) {
    return BackendRequest.of(change.withoutListingUpdate(), path, 0, "tx");
  }
}
