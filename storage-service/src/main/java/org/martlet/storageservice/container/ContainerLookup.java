package org.martlet.storageservice.container;

/// What a request has learned about a container that it may have to create. The creation uses it
/// in place of a further read.
///
/// @param isConfirmed whether a majority has told it
public record ContainerLookup(ContainerInfo info, boolean isConfirmed) {
  boolean isSurelyMissing() {
    return isConfirmed && !info.exists();
  }
}
