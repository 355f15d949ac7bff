package org.martlet.storageservice;

import com.google.common.collect.Collections2;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.content.ReadabilityCheck;
import org.martlet.storageservice.content.VersionAddress;

/// Stores the containers of uploads in the cluster.
final class ContainerUploads implements UploadStore {
  private final Containers containers;
  private final PartHolds holds;
  private final StorageCluster cluster;

  ContainerUploads(Containers containers, PartHolds holds, StorageCluster cluster) {
    this.cluster = cluster;
    this.containers = containers;
    this.holds = holds;
  }

  @Override
  @SuppressWarnings("try") // the hold only has to last
  public <T> T holding(UploadToken upload, Work<T> work) throws InterruptedException {
    try (PartHolds.Hold hold = holds.hold(upload.text())) {
      return work.run();
    }
  }

  @Override
  public void open(Caller caller, ObjectPath container, int policy) throws InterruptedException {
    containers.ensureOwn(
        caller, UploadNames.uploads(container), new Headers(), OptionalInt.empty());
    containers.ensureOwn(
        caller,
        UploadNames.parts(container, policy),
        Headers.of(ListingAttributes.REMOVE_PARTS, "True"),
        OptionalInt.of(policy));
  }

  @Override
  public Map<ObjectPath, Kind> troubles(Caller caller, Collection<ObjectPath> parts)
      throws InterruptedException {
    Map<ObjectPath, Kind> troubles = new HashMap<>();
    ReadabilityCheck.forClient(cluster, caller)
        .of(Collections2.transform(parts, VersionAddress::ofPart))
        .forEach((part, kind) -> troubles.put(part.path(), kind));
    return troubles;
  }

  @Override
  public List<Row> list(Caller caller, ObjectPath container, ListingPart part)
      throws InterruptedException {
    return list(containers, caller, container, part).stream()
        .map(row -> new Row(row.name(), row.isPrefix(), row.type(), row.shownClass()))
        .toList();
  }

  static List<ListedRow> list(
      Containers containers, Caller caller, ObjectPath container, ListingPart part)
      throws InterruptedException {
    try {
      return containers.read(caller, container, Optional.of(part), false).parsed();
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return List.of();
      }
      throw failure;
    }
  }
}
