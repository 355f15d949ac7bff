package org.martlet.storageservice.object;

import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;

/// Reads and sets whether a container keeps all versions of its objects.
public final class ContainerVersioning {

  private ContainerVersioning() {}

  public static Versioning of(ContainerInfo container) {
    if (ObjectLockConfiguration.of(container).isPresent()) {
      return Versioning.ON;
    }
    @Nullable String value = container.header(ListingAttributes.VERSIONING);
    if (value == null) {
      return Versioning.NEVER;
    }
    return value.equals("true") ? Versioning.ON : Versioning.SUSPENDED;
  }

  /// Returns unless container sync sends the container's objects: it knows no versions.
  public static void mustBePossible(ContainerInfo container) {
    if (container.mirrors().containerSync().isPresent()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "Cannot enable object versioning on a container configured as source of container syncing.");
    }
  }

  /// Adds the attributes that set a container's versioning.
  public static void addTo(Versioning versioning, Headers attributes) {
    attributes.set(ListingAttributes.VERSIONING, Boolean.toString(versioning == Versioning.ON));
  }
}
