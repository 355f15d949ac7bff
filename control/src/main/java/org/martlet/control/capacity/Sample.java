package org.martlet.control.capacity;

import org.jspecify.annotations.Nullable;

/// The space of one storage policy at a moment.
///
/// @param time in seconds since 1970
/// @param storedBytes of objects, each counted once
/// @param freeBytes what clients can store before the first device is full; null if not known
/// @param rawBytes the size of all disks of the cluster
public record Sample(long time, long storedBytes, @Nullable Long freeBytes, long rawBytes) {}
