package org.martlet.storageservice.object;

import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.fragment.FragmentCounts;
import org.martlet.clusterclient.fragment.FragmentReader;
import org.martlet.clusterclient.fragment.FragmentTools;
import org.martlet.clusterclient.fragment.FragmentWriter;
import org.martlet.clusterclient.fragment.StripeBuffers;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;

/// What a proxy needs to keep bodies apart from their records.
///
/// @param misplaced gets the path and date of each object whose body is not stored where it
///     belongs, before its commit and after it; may block briefly
public record Coding(
    BodyPolicies policies,
    FragmentWriter writer,
    FragmentReader reader,
    BiConsumer<ObjectPath, Timestamp> misplaced) {
  /// For a cluster with one replicated policy.
  public static Coding none(StorageCluster cluster, ObjectAccess access) {
    FragmentTools tools =
        new FragmentTools(
            Codecs.scalar(), StripeBuffers.HEAP, ErasureTimes.DEFAULT, new FragmentCounts());
    return new Coding(
        new BodyPolicies(StoragePolicies.single(Consistency.AVAILABLE), access),
        new FragmentWriter(cluster, tools, InstantSource.system(), new Random()),
        new FragmentReader(cluster, tools.codecs(), tools.times()),
        (path, written) -> {});
  }

  /// Why records of one policy cannot have their bodies in another; empty if they can.
  public Optional<String> refusal(int recordPolicy, StoragePolicy body) {
    int replicas = writer.cluster().recordReplicas(recordPolicy);
    return body.erasure()
        .filter(scheme -> replicas <= scheme.parity())
        .map(
            scheme ->
                "The storage policy %s (%s) needs %s replicas of each object's record, but this bucket's ring has %s. Use a bucket with more replicas, or ask the cluster's operator."
                    .formatted(body.name(), scheme, scheme.parity() + 1, replicas));
  }
}
