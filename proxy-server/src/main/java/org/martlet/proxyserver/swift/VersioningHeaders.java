package org.martlet.proxyserver.swift;

import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ObjectLockConfiguration;

/// `X-Versions-Enabled` of containers.
final class VersioningHeaders {
  private static final String ENABLED = "X-Versions-Enabled";

  private VersioningHeaders() {}

  /// Adds a request's changes to the attributes of a container.
  ///
  /// @param attributes the request's other changes, with those of versioned writes
  static void change(RequestContext request, Containers containers, Headers attributes)
      throws InterruptedException {
    @Nullable String value = request.headers().get(ENABLED);
    boolean setsArchive = Archive.of(ContainerInfo.of(attributes)).isPresent();
    if (value == null || value.isEmpty()) {
      if (setsArchive
          && ContainerVersioning.of(containers.current(new SwiftCaller(request), request.path()))
              == Versioning.ON) {
        throw bothKinds();
      }
      return;
    }
    ContainerInfo container = containers.info(request.path());
    ContainerVersioning.mustBePossible(container);
    boolean isWanted = RequestFlags.isTrue(request.headers(), ENABLED);
    if (isWanted && setsArchive) {
      throw bothKinds();
    }
    if (isWanted && Archive.of(container).isPresent()) {
      throw ApiException.badRequest(
          "Cannot enable object versioning on a container that is already using the legacy"
              + " versioned writes feature.");
    }
    if (!isWanted && ObjectLockConfiguration.of(container).isPresent()) {
      throw new ApiException(
          409, "The container has Object Lock, so versioning cannot be switched off.");
    }
    if (!isWanted && container.mirrors().needVersioning()) {
      throw new ApiException(409, "Replication from or to this container needs versioning.");
    }
    ContainerVersioning.addTo(isWanted ? Versioning.ON : Versioning.SUSPENDED, attributes);
  }

  private static ApiException bothKinds() {
    return ApiException.badRequest(
        "Cannot set X-Versions-Location or X-History-Location on a container with object"
            + " versioning.");
  }

  static void show(ContainerInfo container, Headers answer) {
    switch (ContainerVersioning.of(container)) {
      case NEVER -> {}
      case ON -> answer.set(ENABLED, "True");
      case SUSPENDED -> answer.set(ENABLED, "False");
    }
  }
}
