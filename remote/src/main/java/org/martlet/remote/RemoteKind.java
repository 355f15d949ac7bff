package org.martlet.remote;

import com.fasterxml.jackson.annotation.JsonProperty;

/// What kind of store a remote has turned out to be. All but Swift are read by the S3 API.
public enum RemoteKind {
  @JsonProperty("s3")
  S3,
  @JsonProperty("minio")
  MINIO,
  @JsonProperty("martlet")
  MARTLET,
  @JsonProperty("seaweedfs")
  SEAWEEDFS,
  @JsonProperty("swift")
  SWIFT
}
