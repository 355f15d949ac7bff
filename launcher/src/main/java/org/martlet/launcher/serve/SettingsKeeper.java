package org.martlet.launcher.serve;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.config.SettingKey;
import org.martlet.common.http.HttpHandler;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.layout.Layout;
import org.martlet.control.settings.SettingsPage;
import org.martlet.control.settings.SettingsReport;
import org.martlet.launcher.role.ReloadedKeys;
import org.martlet.launcher.role.SharedRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts the cluster's settings in force on this machine whenever its layout brings others.
///
/// - Threads: any; blocks on files.
final class SettingsKeeper implements SettingsPage.Host {
  private static final Logger LOG = LoggerFactory.getLogger(SettingsKeeper.class);
  private static final Duration RETRY = Duration.ofSeconds(15);

  private final ClusterValuesCopy copy;
  private final Cluster cluster;
  private final SharedRuntime runtime;
  private final HomeKeeper keeper;
  private final ClusterValues atStart;
  private ClusterValues inForce;
  private Optional<String> taken = Optional.empty();
  private Optional<String> refusal = Optional.empty();
  private boolean isStarted;
  private boolean willRetry;

  SettingsKeeper(
      ClusterValuesCopy copy, Cluster cluster, SharedRuntime runtime, HomeKeeper keeper) {
    this.keeper = keeper;
    this.copy = copy;
    this.cluster = cluster;
    this.runtime = runtime;
    this.atStart = copy.read();
    this.inForce = atStart;
  }

  HttpHandler before(HttpHandler behind) {
    return new SettingsPage(
            this, cluster.sealingKeys(), cluster.signature(runtime.clock()), runtime.files())
        .before(behind);
  }

  /// Call this when all servers have read their files.
  void start() {
    synchronized (this) {
      isStarted = true;
    }
    cluster.layoutCopy().onChange(layout -> followAfter(Duration.ZERO));
    follow();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // it reports its own failures
  private void followAfter(Duration pause) {
    try {
      runtime
          .timer()
          .schedule(() -> followAgain(!pause.isZero()), pause.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the server stops, and takes the settings at its next start", e);
    }
  }

  private synchronized void followAgain(boolean isRetry) {
    willRetry &= !isRetry;
    follow();
  }

  private synchronized void follow() {
    Optional<String> blob = cluster.layout().map(Layout::settings);
    if (!isStarted || blob.isEmpty() || blob.equals(taken)) {
      return;
    }
    Optional<String> before = refusal;
    refusal = copy.take(blob.get(), cluster.sealingKeys()).or(this::reload);
    taken = refusal.isEmpty() ? blob : Optional.empty();
    if (refusal.isPresent() && !refusal.equals(before)) {
      LOG.error(
          "this machine keeps its earlier settings, and not the cluster's:\n{}", refusal.get());
    }
    if (refusal.isPresent() && !willRetry) {
      willRetry = true;
      followAfter(RETRY);
    }
  }

  private Optional<String> reload() {
    ClusterValues next = copy.read();
    if (!next.equals(inForce) && !runtime.configuration().reload()) {
      return Optional.of("its own files have problems, which its log names");
    }
    inForce = next;
    return Optional.empty();
  }

  /// A command that has just spread a layout sees what came of it.
  @Override
  public synchronized SettingsReport report() {
    follow();
    Set<SettingKey> waiting = new TreeSet<>(atStart.differences(inForce));
    waiting.removeIf(ReloadedKeys::isReloaded);
    List<SettingsReport.Setting> settings = new ArrayList<>();
    runtime
        .configuration()
        .entries()
        .forEach(
            (role, entries) ->
                settings.addAll(SettingsReport.Setting.of(role, entries, inForce, waiting)));
    return new SettingsReport(refusal, settings, keeper.damage());
  }

  @Override
  public Optional<String> check(ClusterValues settings) {
    return copy.check(settings);
  }
}
