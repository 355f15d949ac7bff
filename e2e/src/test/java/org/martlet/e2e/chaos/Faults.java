package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.FakeClock;

/// Breaks a cluster and mends it again.
///
/// Threads: one at a time.
final class Faults {
  private static final int SKEW_SECONDS = 120;

  private final ChaosCluster cluster;
  private final RingChanges rings;
  private final Map<Fault, Process> injecting = new HashMap<>();

  Faults(ChaosCluster cluster) {
    this.cluster = cluster;
    this.rings = new RingChanges(cluster);
  }

  /// What this machine has; what the cluster has is for the caller to add.
  static Set<FaultKind.Need> present(Network network) {
    Set<FaultKind.Need> present = EnumSet.noneOf(FaultKind.Need.class);
    if (network.canCut()) {
      present.add(FaultKind.Need.NAMESPACES);
    }
    if (Ext4Image.missing().isEmpty()) {
      present.add(FaultKind.Need.IMAGE);
    }
    if (Ext4Image.isInstalled("strace")) {
      present.add(FaultKind.Need.STRACE);
    }
    if (FakeClock.isPossible()) {
      present.add(FaultKind.Need.FAKETIME);
    }
    return present;
  }

  void begin(Fault fault) throws IOException {
    switch (fault.kind()) {
      case KILL, WIPE, POWER -> process(fault).kill();
      case RESTART -> process(fault).stop();
      case FREEZE -> process(fault).freeze();
      case ISOLATE, DEAF, MUTE, ESTRANGE, HIDE -> cut(fault);
      case FULL -> node(fault).medium().fill();
      case READ_ONLY -> node(fault).medium().breakFileSystem();
      case EIO -> injecting.put(fault, failSyncs(fault));
      case SKEW -> skew(fault);
      case ROT -> rot(fault);
      case PROXY, PROXY_SKEW -> proxy(fault).process().kill();
      case PROXY_FREEZE -> proxy(fault).process().freeze();
      case RING -> rings.change(fault.seed());
    }
  }

  /// Undoes it; processes that were started are not waited for.
  void end(Fault fault) throws IOException {
    switch (fault.kind()) {
      case KILL, RESTART, ROT -> launch(fault);
      case FREEZE -> process(fault).thaw();
      case ISOLATE, DEAF, MUTE, ESTRANGE, HIDE -> cluster.network().heal();
      case FULL -> node(fault).medium().release();
      case READ_ONLY -> {
        process(fault).kill();
        node(fault).medium().remount();
        launch(fault);
      }
      case POWER -> {
        node(fault).medium().cutPower();
        launch(fault);
      }
      case EIO -> {
        injecting.remove(fault).destroy();
        process(fault).kill();
        launch(fault);
      }
      case SKEW -> {
        process(fault).kill();
        launch(fault);
      }
      case WIPE -> {
        node(fault).wipe();
        launch(fault);
      }
      case PROXY -> proxy(fault).launch(Map.of());
      case PROXY_FREEZE -> proxy(fault).process().thaw();
      case PROXY_SKEW -> proxy(fault).launch(wrongClock(fault, 1, proxySkewSeconds()));
      case RING -> {
        // The rings stay as they are now.
      }
    }
  }

  private ChaosNode node(Fault fault) {
    return cluster.node(fault.node());
  }

  private ChaosProxy proxy(Fault fault) {
    return cluster.proxy(fault.proxy());
  }

  private ServerProcess process(Fault fault) {
    return node(fault).process();
  }

  private void launch(Fault fault) {
    if (!node(fault).isAlive()) {
      node(fault).launch(Map.of());
    }
  }

  private void cut(Fault fault) {
    int victim = fault.node();
    if (fault.kind() == FaultKind.ESTRANGE) {
      cluster.network().cut(victim, victim % cluster.size() + 1);
      return;
    }
    if (fault.kind() == FaultKind.HIDE) {
      cluster.network().cut(victim, proxy(fault).member());
      cluster.network().cut(proxy(fault).member(), victim);
      return;
    }
    for (int other = 0; other < cluster.members(); other++) {
      if (other != victim && fault.kind() != FaultKind.DEAF) {
        cluster.network().cut(victim, other);
      }
      if (other != victim && fault.kind() != FaultKind.MUTE) {
        cluster.network().cut(other, victim);
      }
    }
  }

  private void skew(Fault fault) {
    process(fault).kill();
    node(fault).launch(wrongClock(fault, 30, SKEW_SECONDS));
  }

  /// This error lasts, and a proxy that lags by the commit window can store no coded body.
  private int proxySkewSeconds() {
    return cluster.files().shape().erasure().map(e -> e.windowSeconds() / 2).orElse(SKEW_SECONDS);
  }

  /// Two servers may be five minutes apart, so each may be two away from the right time.
  private static Map<String, String> wrongClock(Fault fault, int leastSeconds, int mostSeconds) {
    Random random = new Random(fault.seed());
    // Small errors are as likely as large ones.
    double spread = Math.pow((double) mostSeconds / leastSeconds, random.nextDouble());
    String sign = fault.seed() % 2 == 0 ? "+" : "-";
    return FakeClock.environment(sign + (int) (leastSeconds * spread) + "s");
  }

  private Process failSyncs(Fault fault) throws IOException {
    Path volumes = node(fault).medium().path().resolve("volumes");
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-q", "-o", "/dev/null"));
    command.addAll(List.of("-p", Long.toString(process(fault).pid())));
    try (Stream<Path> all = Files.list(volumes)) {
      all.sorted().toList().forEach(file -> command.addAll(List.of("-P", file.toString())));
    }
    command.addAll(List.of("-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO"));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /// Half of the time the device is not open meanwhile.
  private void rot(Fault fault) throws IOException {
    Random random = new Random(fault.seed());
    if (random.nextBoolean()) {
      process(fault).kill();
    }
    Rot.turnOver(node(fault).medium().path(), random);
  }
}
