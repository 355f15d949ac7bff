package org.martlet.objectserver.server;

import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.objectserver.outbox.ContainerRing;
import org.martlet.objectserver.server.device.ObjectRings;

/// An object server's view of its cluster.
///
/// @param signature checks requests, and signs listing updates
public record ObjectClusterView(
    PathHasher hasher,
    StoragePolicies policies,
    BackendSignature signature,
    ContainerRing containers,
    ObjectRings objects,
    ErasureTimes erasureTimes,
    BodyCheck bodies) {}
