package org.martlet.remote;

/// The archives that `mc admin cluster iam export` and `mc admin cluster bucket export` write.
public enum MinioExport {
  IAM,
  BUCKET_METADATA
}
