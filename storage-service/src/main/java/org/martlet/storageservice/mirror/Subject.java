package org.martlet.storageservice.mirror;

import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;

/// One record of a name, for one mirror.
///
/// @param version a version, delete marker or tombstone; empty for the choice of the current
///     version
/// @param isQueued whether it has changed while the mirror existed. Then it counts as new, even if
///     its clock is older than the rule
public record Subject(
    Mirror mirror, ObjectPath path, Optional<VersionId> version, boolean isQueued) {
  public String name() {
    return String.valueOf(path.object());
  }

  public ObjectPath bucket() {
    return UploadNames.bucketOf(path);
  }
}
