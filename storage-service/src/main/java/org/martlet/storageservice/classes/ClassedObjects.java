package org.martlet.storageservice.classes;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.DynamicLargeObjects;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;

/// Turns the storage class for which a writer asks into the one that is stored. An object that
/// brings its class along, as in a rename, passes. A manifest can only ask for the class that its
/// segments have.
public final class ClassedObjects extends ObjectLayer {
  private final ObjectAccess access;
  private final StorageClasses classes;
  private final DynamicLargeObjects dynamic;

  public ClassedObjects(
      Objects below, ObjectAccess access, StorageClasses classes, DynamicLargeObjects dynamic) {
    super(below);
    this.access = access;
    this.classes = classes;
    this.dynamic = dynamic;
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
    Optional<String> admitted = classes.admit(UploadNames.bucketOf(path), asked);
    if (admitted.isPresent()) {
      mustHoldForSegments(caller, path, attributes, admitted.get());
      attributes.set(Attributes.STORAGE_CLASS, admitted.get());
    }
    return below.write(caller, path, object.with(attributes, object.etag()), body);
  }

  private void mustHoldForSegments(Caller caller, ObjectPath path, Headers attributes, String name)
      throws InterruptedException {
    if (UploadNames.ownerOf(path.account()).isPresent() || Attributes.isMadeOfParts(attributes)) {
      return;
    }
    Optional<String> ofSegments =
        attributes.contains(Attributes.SLO_FLAG)
            ? Optional.of(attributes.getOr(Attributes.SLO_CLASS, StoragePolicy.STANDARD))
            : dynamic.classOfSegments(caller, path, attributes);
    if (!ofSegments.orElse(name).equals(name)) {
      throw new Failure(
          Failure.Kind.INVALID,
          "Not all segments have the storage class "
              + name
              + ", and a manifest cannot give it to them. Upload them with this class, or leave it out here.");
    }
  }
}
