package org.martlet.storageservice;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ListingPart;

/// The containers of multipart uploads.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
interface UploadStore {
  /// A row of a container's listing.
  ///
  /// @param name the name of an object, or the common prefix of several, up to the delimiter
  /// @param type the object's content type
  record Row(String name, boolean isPrefix, String type, String storageClass) {}

  /// Makes sure that there is a place for uploads to a container.
  ///
  /// @param policy the container's storage policy
  void open(Caller caller, ObjectPath container, int policy) throws InterruptedException;

  /// Work with the parts of an upload.
  interface Work<T> {
    T run() throws InterruptedException;
  }

  /// Keeps the parts of an upload during some work, even if the upload ends.
  <T> T holding(UploadToken upload, Work<T> work) throws InterruptedException;

  /// The troubles of stored parts: see [ReadabilityCheck].
  Map<ObjectPath, Kind> troubles(Caller caller, Collection<ObjectPath> parts)
      throws InterruptedException;

  /// A part of a container's listing, in order; empty if the container does not exist.
  List<Row> list(Caller caller, ObjectPath container, ListingPart part) throws InterruptedException;
}
