package org.martlet.common.mirror;

import java.time.Instant;

/// A mirror that sends to this cluster.
///
/// @param bucket `ACCOUNT/BUCKET` here
/// @param id of the mirror, as its source shows it
/// @param heldSince the cluster keeps the bucket's later tombstones for it
public record InflowStatus(String bucket, String id, Instant heldSince) {}
