package org.martlet.control.cluster;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import org.martlet.clusterclient.backend.ClusterRings;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.DirectoryOwner;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.ring.RingRule;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.layout.AddedPolicy;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;

/// The storage policies and rings of a process: those of `cluster.toml`, and those that the
/// cluster's record adds, also while the process runs. A policy appears only after its rings.
///
/// - Threads: any; [#follow] blocks on files.
final class PolicyRings {
  private final Path directory;
  private final Ticker ticker;
  private final ClusterConfig config;
  private final Map<String, RingWatcher> rings = new ConcurrentSkipListMap<>();
  private final Map<Integer, RingHolder> objects = new ConcurrentHashMap<>();
  private final Map<Integer, RingHolder> fragments = new ConcurrentHashMap<>();
  private final List<BiConsumer<String, RingWatcher>> listeners = new ArrayList<>();
  private volatile StoragePolicies policies;
  private volatile boolean recorded;
  private boolean serving;

  /// It has no rings before the first [#follow].
  PolicyRings(Path directory, ClusterConfig config, Ticker ticker) {
    this.ticker = ticker;
    this.directory = directory;
    this.config = config;
    this.policies = config.policies();
  }

  /// Puts the policies in force that the cluster has by a record, and opens their rings.
  ///
  /// @throws RingFileException with every problem; nothing has changed
  synchronized void follow(Optional<Layout> layout) throws RingFileException {
    recorded = layout.isPresent();
    StoragePolicies next = joined(layout);
    if (next.equals(policies) && !rings.isEmpty()) {
      return;
    }
    new UsedSchemes(directory).check(next);
    Map<String, RingWatcher> opened = openNew(next, layout);
    rings.putAll(opened);
    for (StoragePolicy policy : next.all()) {
      if (policy.erasure().isPresent()) {
        fragments.put(policy.index(), ring(policy.bodyRingName()));
      }
      objects.put(policy.index(), ring(policy.ringName()));
    }
    policies = next;
    listeners.forEach(opened::forEach);
    if (serving) {
      serve();
    }
  }

  /// From now on, bodies may be stored by these policies.
  synchronized void serve() {
    serving = true;
    new UsedSchemes(directory).note(policies);
  }

  private StoragePolicies joined(Optional<Layout> layout) throws RingFileException {
    try {
      return AddedPolicy.join(
          config.policies(),
          layout.map(Layout::policies).orElse(List.of()),
          config.common().consistency());
    } catch (IllegalArgumentException e) {
      throw new RingFileException(
          new LayoutFile(directory).path(), "cluster.toml contradicts it: " + e.getMessage());
    }
  }

  private Map<String, RingWatcher> openNew(StoragePolicies next, Optional<Layout> layout)
      throws RingFileException {
    Map<String, RingRule> wanted = rules(next);
    wanted.keySet().removeAll(rings.keySet());
    Set<String> ofFile = rules(config.policies()).keySet();
    Map<String, RingWatcher> opened = new TreeMap<>();
    List<RingFileException> broken = new ArrayList<>();
    wanted.forEach(
        (name, rule) -> {
          try {
            if (!ofFile.contains(name) && Files.notExists(file(name))) {
              RingFile.write(
                  file(name), layout.flatMap(one -> one.ring(name)).orElseThrow().ring());
              DirectoryOwner.own(file(name));
            }
            opened.put(name, RingWatcher.open(file(name), rule, ticker));
          } catch (RingFileException e) {
            broken.add(e);
          } catch (IOException e) {
            broken.add(new RingFileException(file(name), "cannot be written: " + e.getMessage()));
          }
        });
    if (!broken.isEmpty()) {
      throw RingFileException.all(broken);
    }
    return opened;
  }

  /// All rings of a cluster with these policies, by name.
  private Map<String, RingRule> rules(StoragePolicies all) {
    Map<String, RingRule> rules =
        new TreeMap<>(Map.of(Layout.ACCOUNT, RingRule.ANY, Layout.CONTAINER, RingRule.ANY));
    for (StoragePolicy policy : all.all()) {
      Scheme scheme = policy.erasure().orElse(null);
      if (scheme == null) {
        rules.put(policy.ringName(), RingRule.ANY);
      } else {
        rules.put(policy.ringName(), ErasureRules.ofRecords(policy.name(), scheme, () -> recorded));
        rules.put(policy.bodyRingName(), ErasureRules.ofFragments(policy.name(), scheme));
      }
    }
    return rules;
  }

  /// The files of the rings by name, whether they exist or not.
  Map<String, Path> files() {
    Map<String, Path> files = new TreeMap<>();
    rules(policies).keySet().forEach(name -> files.put(name, file(name)));
    return files;
  }

  private Path file(String ring) {
    return directory.resolve(ring + ".ring.gz");
  }

  Path directory() {
    return directory;
  }

  /// Calls the listener with each ring that is there, and with each that is added later.
  synchronized void forEach(BiConsumer<String, RingWatcher> listener) {
    listeners.add(listener);
    rings.forEach(listener);
  }

  Map<String, RingWatcher> byName() {
    return rings;
  }

  RingHolder ring(String name) {
    RingWatcher watcher = rings.get(name);
    if (watcher == null) {
      throw new IllegalArgumentException("there is no ring " + name);
    }
    return watcher.holder();
  }

  ClusterRings forClients() {
    return new ClusterRings(ring(Layout.ACCOUNT), ring(Layout.CONTAINER), objects, fragments);
  }

  StoragePolicies policies() {
    return StoragePolicies.following(() -> policies);
  }
}
