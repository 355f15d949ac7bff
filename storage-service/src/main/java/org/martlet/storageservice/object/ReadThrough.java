package org.martlet.storageservice.object;

import java.util.List;
import java.util.function.Consumer;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourcePart;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects.Deleted;

/// What the source of an attached bucket adds to the operations on its objects. Call each method
/// after the check of rights. The defaults are those of every other bucket.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public interface ReadThrough {
  ReadThrough NONE = new ReadThrough() {};

  /// Reads in this cluster.
  @FunctionalInterface
  interface Here {
    Found read(Reading how) throws InterruptedException;
  }

  /// The same for a reader whom only an object's own ACL can admit.
  default ReadThrough forStranger() {
    return this;
  }

  /// @param admission as in [BodyStore#read]
  default Found read(
      Caller caller, ObjectPath path, Reading how, Consumer<Headers> admission, Here here)
      throws InterruptedException {
    return here.read(how);
  }

  /// The parts of an upload that was read at the source; none for other objects.
  default List<SourcePart> parts(Found whole) throws InterruptedException {
    return List.of();
  }

  /// Returns if clients may change the bucket's objects.
  default void admitChange() {}

  /// Admits a change of the current object, and copies the name unless that is here.
  default void bringCurrent(Caller caller, ObjectPath path) throws InterruptedException {}

  /// Admits a change of any version, and copies the name unless all are here.
  default void bringAll(Caller caller, ObjectPath path) throws InterruptedException {}

  /// The same.
  ///
  /// @return the id that the version has here
  default VersionId bring(Caller caller, ObjectPath path, VersionId version)
      throws InterruptedException {
    return version;
  }

  /// Admits and runs a deletion without a condition, which succeeds if only the source has the
  /// object.
  default Deleted delete(Caller caller, ObjectPath path, Failure.Blocking<Deleted> here)
      throws InterruptedException {
    return here.get();
  }

  /// Whether an object was read at the source.
  static boolean isFromSource(Found found) {
    return found.attributes().contains(BackendHeaders.FROM_SOURCE);
  }
}
