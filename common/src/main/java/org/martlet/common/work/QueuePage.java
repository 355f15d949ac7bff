package org.martlet.common.work;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// The answer to `GET queue`: the oldest entries after a position.
///
/// @param next the same as `last` if more may wait; else empty
/// @param last where the next page begins
public record QueuePage(Optional<Long> next, List<Entry> entries, long last) {
  /// The kind of an event notification.
  public static final String EVENT = "event";

  /// The kind of a note about a record that was replaced or deleted.
  public static final String REPLACED = "replaced";

  /// @param id its name for its device and for other replicas
  /// @param kind readers leave alone those that they do not know
  /// @param path `/account/container/object`
  /// @param at the clock of the change
  public record Entry(
      String id, String kind, int policy, String path, Timestamp at, Map<String, String> headers) {
    /// Empty if the path is not that of an object.
    public Optional<ObjectPath> object() {
      String[] names = path.split("/", 4);
      return names.length < 4
          ? Optional.empty()
          : Optional.of(ObjectPath.object(names[1], names[2], names[3]));
    }
  }
}
