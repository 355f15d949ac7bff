package org.martlet.proxyserver.swift;

import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.ContainerInfo;

/// The headers of versioned writes, Swift's older form of versioning: `X-Versions-Location` and
/// `X-History-Location` of containers.
final class VersionedWritesHeaders {
  private static final String STACK = "X-Versions-Location";
  private static final String HISTORY = "X-History-Location";

  private VersionedWritesHeaders() {}

  /// Adds a request's changes to the attributes of a container.
  ///
  /// @param isAllowed whether clients may set a location
  static void change(Headers request, Headers attributes, boolean isAllowed) {
    @Nullable String stack = request.get(STACK);
    @Nullable String history = request.get(HISTORY);
    boolean isStack = stack != null && !stack.isEmpty();
    boolean isHistory = history != null && !history.isEmpty();
    if (isStack || isHistory) {
      if (!isAllowed) {
        throw new ApiException(412, "Versioned Writes is disabled");
      }
      if (isStack && isHistory) {
        throw ApiException.badRequest(
            "Only one of x-versions-location or x-history-location may be specified");
      }
      set(attributes, new Archive(String.valueOf(isStack ? stack : history), isHistory));
    } else if (stack != null
        || history != null
        || !request.getOr("X-Remove-Versions-Location", "").isEmpty()
        || !request.getOr("X-Remove-History-Location", "").isEmpty()) {
      Archive.removeFrom(attributes);
      attributes.set(STACK, "");
    }
  }

  private static void set(Headers attributes, Archive archive) {
    if (archive.location().indexOf('/') >= 0) {
      throw new ApiException(412, "Container name cannot contain slashes");
    }
    archive.addTo(attributes);
    attributes.set(STACK, "");
  }

  /// Shows a container's archive.
  static void show(ContainerInfo container, Headers answer) {
    Archive.of(container)
        .ifPresent(
            archive -> answer.set(archive.isHistory() ? HISTORY : STACK, archive.location()));
  }
}
