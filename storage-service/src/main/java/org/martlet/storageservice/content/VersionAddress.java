package org.martlet.storageservice.content;

import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;

/// Names the record of a version.
///
/// @param policy the index of the storage policy that has the record
public record VersionAddress(ObjectPath path, int policy, VersionId version) {
  /// The address of a part of a multipart upload. The name of its container tells its policy.
  public static VersionAddress ofPart(ObjectPath part) {
    return new VersionAddress(part, UploadNames.policyOfParts(part).orElse(0), VersionId.NULL);
  }
}
