package org.martlet.proxyserver.service.classes;

import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.proxyserver.service.container.Caller;
import org.martlet.proxyserver.service.object.ObjectAccess;
import org.martlet.proxyserver.service.object.ObjectLayer;
import org.martlet.proxyserver.service.object.Objects;

/// Turns the storage class for which a writer asks into the one that is stored. An object that
/// brings its class along, as in a rename, passes.
public final class ClassedObjects extends ObjectLayer {
  private final ObjectAccess access;
  private final StorageClasses classes;

  public ClassedObjects(Objects below, ObjectAccess access, StorageClasses classes) {
    super(below);
    this.access = access;
    this.classes = classes;
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    String asked = object.attributes().get(Attributes.ASKED_CLASS);
    if (asked == null) {
      return below.write(caller, path, object, body);
    }
    access.writable(caller, path, object.attributes());
    Headers attributes = object.attributes().copy().remove(Attributes.ASKED_CLASS);
    classes
        .admit(UploadNames.bucketOf(path), asked)
        .ifPresent(name -> attributes.set(Attributes.STORAGE_CLASS, name));
    return below.write(caller, path, object.with(attributes, object.etag()), body);
  }
}
