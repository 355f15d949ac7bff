package org.martlet.launcher.store.steps;

/// What a seed may use. Each takes a few, so that their steps meet often.
public enum Feature {
  ALWAYS,
  VERSIONS,
  EXPIRY,
  RULES,
  LOCKS,
  CONDITIONS,
  COPIES,
  MULTIPART,
  SEGMENTS,
  SLOW_UPLOADS,
  ERASURE,
  ENCRYPTION,
  BUCKETS,
  ARCHIVE,
  RESTORE,
  MIRROR,
  IMPORT,
  CUTS,
  TRAPS,
  RESTARTS,
  DAMAGE,
  RINGS,
  SKEW,
  WEEKS,
  LISTINGS
}
