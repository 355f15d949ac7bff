package org.martlet.launcher.store.steps;

import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.world.Call;

/// A version that a [SafeguardTrial] has stored.
///
/// @param path `/bucket/key`
/// @param id `null` in a bucket without versioning
record TrialObject(String path, String id, Content content, String etag) {
  String bucket() {
    return path.substring(0, path.indexOf('/', 1));
  }

  String key() {
    return path.substring(bucket().length() + 1);
  }

  /// The path with the query that names this version in the S3 API.
  String version() {
    return path + "?versionId=" + id;
  }

  Call read() {
    return Call.s3("GET", version());
  }

  /// The version with this id and content under another name.
  TrialObject at(String other) {
    return new TrialObject(other, id, content, etag);
  }

  Call deleteInList(String elements) {
    return Writes.deletionInList(path, elements);
  }
}
