package org.martlet.storageservice.container;

/// What lets a copy into a bucket: an import, or a mirror. It is asked before the copy's first
/// byte, and again after its last.
@FunctionalInterface
public interface CopyPermit {
  /// @throws Failure if the copy must not be stored any more
  void mustHold(ContainerInfo bucket);
}
