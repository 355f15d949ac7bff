package org.martlet.proxyserver.swift;

import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;

/// Copies the manifest of a static large object. The copy is a large object of its own.
@FunctionalInterface
public interface ManifestCopies {
  /// @param to the path of the copy
  /// @param wanted the attributes to store with it
  /// @param source the manifest
  /// @param told further headers of the answer
  Response copy(
      RequestContext request, ObjectPath to, Objects.NewObject wanted, Found source, Headers told)
      throws InterruptedException;
}
