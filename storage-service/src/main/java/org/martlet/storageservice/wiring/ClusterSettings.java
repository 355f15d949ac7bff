package org.martlet.storageservice.wiring;

import java.util.Set;
import org.martlet.clusterclient.backend.ClusterView;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.object.VersionExpiry;
import org.martlet.storageservice.seal.SealingKeys;

/// The settings that all processes of a cluster share.
///
/// @param servers how to find and address the storage servers
/// @param secret signs clients' tokens
/// @param sealing seals stored secrets
/// @param sessionKeys seal the session tokens that clients hold
/// @param eventReceivers the names of the receivers to which containers can send events
/// @param expiry what an expiry does to versions
public record ClusterSettings(
    ClusterView servers,
    ClusterSecret secret,
    SealingKeys sealing,
    SealingKeys sessionKeys,
    Set<String> eventReceivers,
    VersionExpiry expiry) {

  public StoragePolicies policies() {
    return servers.policies();
  }

  public Timing timing() {
    return servers.timing();
  }
}
