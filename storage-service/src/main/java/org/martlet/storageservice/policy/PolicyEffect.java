package org.martlet.storageservice.policy;

/// The `Effect` of a bucket policy's statement on the requests that match it.
public enum PolicyEffect {
  ALLOW,
  DENY
}
