package org.martlet.jobs.imports;

import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;

/// A bucket of the source, and the one here that gets its objects.
///
/// @param sourceAccount Swift's; empty for S3
public record BucketPair(
    @OrEmpty String sourceAccount, String sourceBucket, String account, String bucket) {
  ObjectPath path() {
    return ObjectPath.container(account, bucket);
  }
}
