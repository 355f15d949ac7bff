package org.martlet.storageservice.wiring;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ClusterView;
import org.martlet.clusterclient.backend.DeviceAnswers;
import org.martlet.clusterclient.backend.RepairHints;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingHolder;
import org.martlet.keymanager.KeyManager;
import org.martlet.keymanager.KeyManagers;
import org.martlet.storageservice.keystore.KeyServices;
import org.martlet.storageservice.scope.EncryptionConfig;

/// Connects scope keys with their managers and with the account that stores them. That account has
/// clients of its own: they encrypt nothing, and do not follow the cluster's `consistency`.
///
/// @param hints learns about changes that devices missed
record KeyWiring(
    ClusterSettings cluster,
    ServiceEnvironment process,
    BackendConfig backend,
    RepairHints hints,
    DeviceAnswers answers) {
  private static final String ACCOUNT = StorageService.ENCRYPTION_ACCOUNT;
  static final String KEYS = "keys";

  /// A proxy's entry names every version in its key files.
  private static final int MAX_STATE_BYTES = 1 << 20;

  /// @param name tells this process from the others
  KeyServices open(EncryptionConfig config, String name) {
    OwnObjects strict = objects(Consistency.STRONG);
    Map<String, KeyManager> managers = new HashMap<>();
    config
        .managers()
        .forEach(
            (manager, place) ->
                managers.put(manager, KeyManagers.open(manager, place, process.clock())));
    return new KeyServices(
        config,
        managers,
        new KeyServices.Places(
            strict.in(ACCOUNT, KEYS),
            objects(Consistency.AVAILABLE).in(ACCOUNT, KEYS),
            strict.in(ACCOUNT, "state", MAX_STATE_BYTES)),
        new KeyServices.Environment(
            name,
            process.clock(),
            cluster.timing().ticker(),
            new SecureRandom(),
            task -> Thread.ofVirtual().name("scope-key").start(task),
            process.meters()));
  }

  private OwnObjects objects(Consistency consistency) {
    ClusterView usual = cluster.servers();
    ClusterView view =
        new ClusterView(
            usual.rings(),
            StoragePolicies.following(() -> policies(consistency)),
            usual.hasher(),
            usual.signature(),
            usual.reclaimAge(),
            usual.erasureTimes(),
            usual.topology(),
            usual.timing());
    return StorageService.over(
            ServiceSettings.DEFAULT,
            new ClusterSettings(
                view,
                cluster.secret(),
                cluster.sealing(),
                cluster.sessionKeys(),
                Set.of(),
                cluster.expiry()),
            // The service for clients has metrics of the same names.
            new ServiceEnvironment(
                process.loops(),
                process.client(),
                process.clock(),
                process.timestamps(),
                process.codecs(),
                new SimpleMeterRegistry()),
            backend,
            hints,
            answers,
            Optional.empty())
        .own();
  }

  /// The default becomes the policy with the most replicas: keys must outlive all objects.
  private StoragePolicies policies(Consistency consistency) {
    List<StoragePolicy> all = cluster.policies().all();
    StoragePolicy safest =
        all.stream()
            .filter(policy -> !policy.deprecated())
            .max(Comparator.comparingDouble(this::replicas).thenComparing(StoragePolicy::isDefault))
            .orElseThrow();
    return new StoragePolicies(
        all.stream()
            .map(
                one ->
                    new StoragePolicy(
                        one.index(), one.name(), one.equals(safest), one.deprecated(), consistency))
            .toList());
  }

  private double replicas(StoragePolicy policy) {
    RingHolder ring = cluster.servers().rings().objects().get(policy.index());
    return ring == null ? 0 : ring.current().replicaCount();
  }
}
