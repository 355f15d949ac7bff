package org.martlet.storageservice.container;

import com.google.common.base.Strings;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;

/// Reads and changes the [Tags] of containers. If they are too long for one attribute, they are
/// split into several, which always change together.
///
/// - Errors and rights: see [Containers].
/// - Threads: any; blocks.
public final class ContainerTags {
  private static final int PIECES = 4;
  private static final int PIECE_BYTES = 12 * 1024;

  private final Containers containers;

  public ContainerTags(Containers containers) {
    this.containers = containers;
  }

  /// Reads the current tags from the servers, since another proxy may just have changed them.
  public Tags read(Caller caller, ObjectPath container) throws InterruptedException {
    return in(containers.fresh(caller, container));
  }

  /// The tags among a container's attributes.
  public static Tags in(ContainerInfo found) {
    StringBuilder stored = new StringBuilder();
    for (int piece = 0; piece < PIECES; piece++) {
      stored.append(Strings.nullToEmpty(found.header(ListingAttributes.TAGS + piece)));
    }
    return Tags.parse(stored.toString());
  }

  /// Replaces all tags of a container.
  ///
  /// @param tags an empty set removes them
  public void replace(Caller caller, ObjectPath container, Tags tags) throws InterruptedException {
    containers.update(caller, container, attributes(tags));
  }

  /// The attributes in which a container keeps its tags.
  public static Headers attributes(Tags tags) {
    String stored = tags.stored(PIECES * PIECE_BYTES);
    Headers attributes = new Headers();
    for (int piece = 0; piece < PIECES; piece++) {
      int from = Math.min(stored.length(), piece * PIECE_BYTES);
      int to = Math.min(stored.length(), from + PIECE_BYTES);
      attributes.set(ListingAttributes.TAGS + piece, stored.substring(from, to));
    }
    return attributes;
  }
}
