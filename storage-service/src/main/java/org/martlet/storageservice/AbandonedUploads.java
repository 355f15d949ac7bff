package org.martlet.storageservice;

import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerListener;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.object.Objects;

/// Aborts the open uploads of a deleted container, so that a new container of that name has none.
///
/// It does so after the deletion, and again before the name is used anew: a deletion can be cut
/// off, and an upload may begin while it runs.
///
/// - Errors: none; containers can be created and deleted while their uploads cannot be reached.
/// - Threads: any; blocks.
public final class AbandonedUploads implements ContainerListener {
  private static final int PAGE = 1000;
  private static final int AT_ONCE = 16;

  private final Objects objects;
  private final Containers containers;

  /// @param containers containers whose changes do not call this object
  public AbandonedUploads(Objects objects, Containers containers) {
    this.objects = objects;
    this.containers = containers;
  }

  @Override
  public void creating(Caller caller, ObjectPath container, Timestamp deletion)
      throws InterruptedException {
    try {
      abortAll(new FollowUp(caller), container);
    } catch (Failure unreachable) {
      // They stay open, and their owner can list and abort them.
    }
  }

  @Override
  public void deleted(Caller caller, ObjectPath container) throws InterruptedException {
    try {
      abortAll(new FollowUp(caller), container);
    } catch (Failure unreachable) {
      // The next creation of the container tries again.
    }
  }

  /// Another request may create the container meanwhile, and clocks may differ. So an upload is
  /// aborted only if the container was missing after the upload was listed.
  private void abortAll(Caller caller, ObjectPath container) throws InterruptedException {
    ObjectPath records = UploadNames.uploads(container);
    ListingPager<InterruptedException> rows =
        ListingPager.untilEmpty(
            (after, version) ->
                ContainerUploads.list(
                    containers, caller, records, ListingPart.first(PAGE).after(after)));
    while (rows.hasNext() && !containers.current(caller, container).exists()) {
      List<String> open =
          rows.nextPage().stream()
              .map(ListedRow::name)
              .filter(name -> UploadNames.open(name).isPresent())
              .toList();
      FewAtOnce.each(open, AT_ONCE, name -> abort(caller, records, name));
    }
  }

  private void abort(Caller caller, ObjectPath records, String name) throws InterruptedException {
    try {
      objects.delete(
          caller, ObjectPath.object(records.account(), String.valueOf(records.container()), name));
    } catch (Failure failure) {
      // Somebody else has ended it.
      if (failure.kind() != Failure.Kind.MISSING) {
        throw failure;
      }
    }
  }
}
