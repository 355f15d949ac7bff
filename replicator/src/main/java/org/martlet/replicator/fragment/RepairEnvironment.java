package org.martlet.replicator.fragment;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.run.Prepayment;

/// What the repairs of all devices of a node use.
///
/// @param recordRings the object ring of a policy, if this node knows the policy
/// @param budget takes the bytes that transfers write
/// @param streams runs the steps of transfers, which block
public record RepairEnvironment(
    Function<RingDevice, DeviceFragments> fragments,
    Function<RingDevice, BodyReferences> references,
    IntFunction<Optional<RingHolder>> recordRings,
    Codecs codecs,
    Prepayment.Payment budget,
    Executor streams) {}
