package org.martlet.storageservice.copy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.Download;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.large.ManifestEntry;

/// Swift's large objects usually have their bytes in another container, which an import may have
/// left out.
record SegmentCheck(ClusterName local) {
  /// A container with segments of this version that only the source has.
  Optional<String> leftOut(SourceVersion version) throws SourceFault {
    for (String name : containers(version)) {
      if (!isHere(name) && isAtSource(name)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  private List<String> containers(SourceVersion version) throws SourceFault {
    if (SourceAttributes.isManifest(version)) {
      try (Download download = local.source().open(version.ref(), Optional.empty())) {
        return BodyCopy.manifest(download).entries().stream()
            .flatMap(
                entry ->
                    entry instanceof ManifestEntry.Segment segment
                        ? Stream.of(segment.container())
                        : Stream.empty())
            .distinct()
            .toList();
      }
    }
    if (version.details() instanceof SourceVersion.Swift swift
        && swift.form() instanceof SourceVersion.DynamicManifest dynamic) {
      String path = PercentCoding.decodeName(dynamic.segments()).orElse("");
      int slash = path.indexOf('/');
      return slash > 0 ? List.of(path.substring(0, slash)) : List.of();
    }
    return List.of();
  }

  private boolean isHere(String container) {
    return local
        .cluster()
        .containers()
        .known(ObjectPath.container(local.path().account(), container))
        .exists();
  }

  private boolean isAtSource(String container) throws SourceFault {
    try {
      local.source().bucketHeaders(container);
      return true;
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_BUCKET) {
        throw fault;
      }
      return false;
    }
  }
}
