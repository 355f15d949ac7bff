package org.martlet.clusterclient.fragment;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;

/// Stores bodies as fragments.
///
/// - Threads: any.
///
/// @param random for the ids of bodies; thread-safe
public record FragmentWriter(
    StorageCluster cluster, FragmentTools tools, InstantSource clock, RandomGenerator random) {
  /// A body to store.
  ///
  /// @param policy the body policy
  /// @param length as announced; -1 if unknown
  public record NewBody(
      ObjectPath owner,
      int recordPolicy,
      StoragePolicy policy,
      long length,
      boolean isEncrypted,
      String transactionId) {}

  /// Prepares an upload, and sends nothing. Empty if the policy has no ring that fits it.
  public Optional<FragmentUpload> prepare(NewBody body) {
    return cluster
        .fragments(body.owner, body.policy.index(), body.transactionId)
        .flatMap(
            devices -> {
              List<BackendNode> primaries = devices.primaries();
              Scheme scheme =
                  body.policy
                      .erasure()
                      .orElseGet(
                          () -> Scheme.copies(Math.min(primaries.size(), Scheme.MAX_FRAGMENTS)));
              return primaries.size() < scheme.fragments()
                  ? Optional.empty()
                  : Optional.of(new FragmentUpload(this, body, scheme, devices, primaries));
            });
  }
}
