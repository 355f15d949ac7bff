package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.storageservice.container.Caller;

/// A layer that passes every operation on to the one below, unless it overrides it.
public abstract class ObjectLayer implements Objects {
  /// The layer below this one.
  protected final Objects below;

  public ObjectLayer(Objects below) {
    this.below = below;
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    return below.read(caller, path, how);
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    return below.write(caller, path, object, body);
  }

  @Override
  public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    return below.updateMetadata(caller, path, attributes);
  }

  @Override
  public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException {
    return below.delete(caller, path, condition);
  }

  @Override
  public void copiedReference(Caller caller, String account) throws InterruptedException {
    below.copiedReference(caller, account);
  }

  @Override
  public Optional<Timestamp> reserveParts(
      Caller caller, String upload, Optional<LedgerMark> mark, PartsCheck check)
      throws InterruptedException {
    return below.reserveParts(caller, upload, mark, check);
  }

  @Override
  public boolean hasEncryptedContent(Caller caller, Found found) throws InterruptedException {
    return below.hasEncryptedContent(caller, found);
  }
}
