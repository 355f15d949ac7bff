package org.martlet.storageservice.container;

import java.nio.charset.StandardCharsets;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;

/// Remembers for good which names an account's containers have had. Tombstones do so only for
/// `reclaim_age`.
///
/// - Shape: an empty container in the cluster's own account `.deleted_buckets`, named by the MD5 of
///   `<account>/<name>`.
/// - Errors: a [Failure] if too few servers answer.
/// - Threads: any; blocks.
final class DeletedBuckets {
  private static final String ACCOUNT = ".deleted_buckets";

  private final Containers containers;

  DeletedBuckets(Containers containers) {
    this.containers = containers;
  }

  /// It does not look first: a marker has no settings that a second creation could hide.
  void add(Caller caller, ObjectPath container) throws InterruptedException {
    containers.note(caller, marker(container), ContainerInfo.missing(), new Headers());
  }

  /// The tombstone counts, too: an earlier release, or a cluster with full disks, leaves no marker.
  boolean contains(ObjectPath container) throws InterruptedException {
    return containers.info(marker(container)).exists() || containers.hasTombstone(container);
  }

  private static ObjectPath marker(ObjectPath container) {
    String path = container.account() + "/" + container.container();
    return ObjectPath.container(ACCOUNT, Md5.hex(path.getBytes(StandardCharsets.UTF_8)));
  }
}
