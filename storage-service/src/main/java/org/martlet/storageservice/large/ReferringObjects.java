package org.martlet.storageservice.large;

import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;

/// Lets only those store a symlink or a dynamic large object whom [References] allows it.
public final class ReferringObjects extends ObjectLayer {
  private final ObjectAccess access;
  private final References references;

  public ReferringObjects(Objects below, ObjectAccess access) {
    super(below);
    this.access = access;
    this.references = new References(below, access);
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    check(caller, path, object.attributes());
    return below.write(caller, path, object, body);
  }

  @Override
  public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    check(caller, path, attributes);
    return below.updateMetadata(caller, path, attributes);
  }

  private void check(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    if (References.areIn(attributes)) {
      access.writable(caller, path);
      references.mustAllow(caller, path, attributes);
    }
  }
}
