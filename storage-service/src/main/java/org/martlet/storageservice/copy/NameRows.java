package org.martlet.storageservice.copy;

import java.util.ArrayDeque;
import java.util.Deque;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;

/// Goes through the rows of one name's versions, newest first, a page at a time. It checks no
/// right.
final class NameRows {
  private static final int PAGE = 1000;

  private final Containers containers;
  private final Caller caller;
  private final ObjectPath path;
  private final Deque<S3Row> page = new ArrayDeque<>();
  private String after = "";
  private boolean ended;

  NameRows(Containers containers, Caller caller, ObjectPath path) {
    this.containers = containers;
    this.caller = new FollowUp(caller);
    this.path = path;
  }

  boolean hasNext() throws InterruptedException {
    if (page.isEmpty() && !ended) {
      String name = String.valueOf(path.object());
      ListingPart part =
          ListingPart.first(PAGE)
              .withPrefix(name)
              .before(name + '\1')
              .after(after.isEmpty() ? "" : name);
      containers.versionRows(caller, UploadNames.bucketOf(path), part, after).read(page::add);
      ended = page.size() < PAGE;
      after = ended ? after : page.getLast().version();
    }
    return !page.isEmpty();
  }

  S3Row next() {
    return page.remove();
  }
}
