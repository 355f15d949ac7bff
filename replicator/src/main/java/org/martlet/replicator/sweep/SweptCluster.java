package org.martlet.replicator.sweep;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// The cluster, as a [Sweeper] sees it.
///
/// @param recordRings by the index of a policy; empty if it is unknown here
/// @param bodyRings likewise
/// @param reclaimAge how long a disk may be away and still come back with its data
public record SweptCluster(
    Function<Integer, Optional<RingHolder>> recordRings,
    Function<Integer, Optional<RingHolder>> bodyRings,
    Function<RingDevice, BodyReferences> references,
    Function<RingDevice, DeviceFragments> fragments,
    HandoverReports handovers,
    ErasureTimes times,
    Duration reclaimAge) {}
