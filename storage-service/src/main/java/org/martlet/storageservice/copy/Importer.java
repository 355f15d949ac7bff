package org.martlet.storageservice.copy;

import java.time.Instant;
import org.martlet.common.event.EventKind;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.ObjectVisibility;
import org.martlet.storageservice.container.Origin;

/// Has all rights, since that to copy was checked before. It also finds expired objects, which stay
/// until the import ends.
record Importer(String transactionId, Instant at) implements Caller {
  /// No user has this name.
  static final String NAME = ".import";

  Importer(Caller caller) {
    this(caller.transactionId(), caller.at());
  }

  @Override
  public void must(Effect effect, ContainerInfo container) {}

  @Override
  public void concerns(int policyIndex) {}

  @Override
  public boolean setsQuotasOf(String account) {
    return true;
  }

  @Override
  public ObjectVisibility visibility() {
    return ObjectVisibility.OUTDATED;
  }

  @Override
  public Origin origin() {
    return new Origin(EventKind.CREATED_BY_PUT, NAME, "");
  }
}
