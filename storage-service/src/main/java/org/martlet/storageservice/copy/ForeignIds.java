package org.martlet.storageservice.copy;

import java.util.regex.Pattern;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// Turns the ids that imported versions had at their source into Martlet's. Both APIs do that
/// first, so rights are judged by one spelling of each id.
///
/// - Threads: any; blocks only for a bucket that may have such versions.
@FunctionalInterface
public interface ForeignIds {
  /// For a cluster without imports.
  ForeignIds NONE = (path, id) -> id;

  /// Stands for an unknown id. No version has it, and in a listing it comes before all of them: to
  /// repeat versions is better than to skip them.
  String UNKNOWN = Timestamp.ofTicks(Timestamp.MAX_TICKS - 1).internal();

  /// What an imported version can have as its id.
  Pattern POSSIBLE = Pattern.compile("[A-Za-z0-9._+/=~:-]{1,1024}");

  /// Martlet's id of the version that a client names. Any text that is no foreign id comes back as
  /// it is.
  String resolve(ObjectPath object, String id);

  /// The same for the version marker of a listing.
  ///
  /// @param name the marker's name
  default String resolveMarker(ObjectPath bucket, String name, String id) {
    if (id.isEmpty()) {
      return id;
    }
    ObjectPath object;
    try {
      object = ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), name);
    } catch (IllegalArgumentException noName) {
      return id;
    }
    return resolve(object, id);
  }
}
