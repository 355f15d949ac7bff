package org.martlet.storageservice.object;

import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;

/// Applies the [FieldLimits] to clients' writes, before any layer below has had an effect.
public final class FieldCheckedObjects extends ObjectLayer {
  public FieldCheckedObjects(Objects below) {
    super(below);
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    FieldLimits.check(path, object.attributes());
    return below.write(caller, path, object, body);
  }

  @Override
  public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    FieldLimits.check(path, attributes);
    return below.updateMetadata(caller, path, attributes);
  }
}
