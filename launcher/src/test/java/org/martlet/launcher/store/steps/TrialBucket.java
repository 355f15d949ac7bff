package org.martlet.launcher.store.steps;

import java.util.List;
import org.martlet.launcher.store.world.Call;

/// The kinds of bucket in which trials store their objects. The model does not know them.
enum TrialBucket {
  PLAIN("trials"),
  VERSIONED("trials-kept"),
  /// The end of a seed lifts the legal holds in all buckets whose names begin like this one.
  LOCKABLE(Buckets.VAULT + "-trials");

  /// The path of the bucket of this kind that trials share.
  final String path;

  TrialBucket(String name) {
    this.path = "/" + name;
  }

  /// The requests that create a bucket of this kind.
  List<Call> creation(String bucket) {
    Call create = Call.s3("PUT", bucket);
    return switch (this) {
      case PLAIN -> List.of(create);
      case VERSIONED -> List.of(create, Buckets.versioning(bucket.substring(1), true));
      case LOCKABLE -> List.of(create.with("x-amz-bucket-object-lock-enabled", true));
    };
  }

  /// Creates a bucket of this kind for one trial, and returns its path.
  String create(TrialClient client, String role) {
    String bucket = path + "-" + client.prefix + role;
    creation(bucket).forEach(client::must);
    return bucket;
  }
}
