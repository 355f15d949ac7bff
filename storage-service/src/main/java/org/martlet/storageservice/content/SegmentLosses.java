package org.martlet.storageservice.content;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.object.ObjectAccess;

/// Keeps a new manifest from naming a segment that has lost some of its bytes.
public record SegmentLosses(StorageCluster cluster, ObjectAccess access)
    implements LargeObjects.LossFinder {
  @Override
  public Set<ObjectPath> among(Caller caller, Map<ObjectPath, VersionId> versions)
      throws InterruptedException {
    List<VersionAddress> segments = new ArrayList<>();
    versions.forEach(
        (path, version) ->
            segments.add(new VersionAddress(path, access.containerOf(path).policy(), version)));
    // A HEAD has just found each. One that no device has is read from the source of an import.
    return ReadabilityCheck.forClient(cluster, caller).of(segments).entrySet().stream()
        .filter(found -> found.getValue().isDamage() && found.getValue() != Kind.MISSING)
        .map(found -> found.getKey().path())
        .collect(Collectors.toSet());
  }
}
