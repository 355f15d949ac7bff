package org.martlet.remote;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The archives that `mc admin cluster iam export` and `mc admin cluster bucket export` write.
public enum MinioExport {
  @JsonProperty("iam")
  IAM,
  @JsonProperty("buckets")
  BUCKET_METADATA
}
