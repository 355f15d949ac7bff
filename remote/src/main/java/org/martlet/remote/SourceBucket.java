package org.martlet.remote;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// A bucket or container in its account's listing.
///
/// @param objects how many it has, which only Swift tells; the same holds for `bytes`
public record SourceBucket(
    String name, Optional<Instant> created, OptionalLong objects, OptionalLong bytes) {}
