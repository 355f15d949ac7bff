package org.martlet.launcher.role;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.protocol.Refused;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.RingPlan;
import org.martlet.control.capacity.CapacityHistory;
import org.martlet.control.change.ConsoleChanges;
import org.martlet.control.change.Installation;
import org.martlet.control.change.SharedSettings;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.disk.MachineDisks;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogPage;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.ring.RingPlans;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogLevels;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.status.Surveys;
import org.martlet.control.where.Lookups;
import org.martlet.control.where.WhereReport;
import org.martlet.storageservice.SmallObjects;

/// The parts of `control` behind a proxy's admin API. They send no request until somebody asks.
public record ControlPlane(
    Surveys surveys,
    AccountSurvey accountSurvey,
    Lookups lookups,
    LogLevels levels,
    RingPlans plans,
    ConsoleChanges changes,
    SharedSettings shared)
    implements ClusterFacts, AutoCloseable {
  private static final Duration ANSWER = Duration.ofSeconds(30);

  /// @param own keeps the history of the capacity
  static ControlPlane of(
      Cluster cluster,
      SharedRuntime runtime,
      Installation installation,
      AccountNames names,
      SmallObjects.Account own) {
    NodeClient client = NodeClient.over(runtime.client(), cluster, ANSWER);
    return new ControlPlane(
        new Surveys(
            cluster,
            runtime.metrics().registry(),
            runtime.instance().id(),
            runtime.log(),
            runtime.clock(),
            CapacityHistory.in(own),
            patience -> new NodeClient(cluster, patience, runtime.loops())),
        new AccountSurvey(cluster, runtime.clock()),
        new Lookups(cluster, () -> names),
        new LogLevels(cluster),
        new RingPlans(cluster, installation.builders(), runtime.clock()),
        new ConsoleChanges(cluster, client, installation, new MachineDisks(cluster, client)::of),
        new SharedSettings(cluster, client));
  }

  @Override
  public byte[] status() throws IOException {
    return surveys.status();
  }

  @Override
  public byte[] lately() throws IOException {
    return surveys.lately();
  }

  @Override
  public LogSurvey.Report log(String text) {
    return surveys.log(text);
  }

  @Override
  public LogPage.Levels logLevels(String server) throws IOException {
    return levels.show(server);
  }

  @Override
  public LogPage.Levels setLogLevel(String server, String logger, String level, String user)
      throws IOException {
    return levels.set(server, logger, level, user);
  }

  @Override
  public AccountSurvey.Report accounts() throws IOException {
    return accountSurvey.accounts();
  }

  @Override
  public AccountSurvey.Report allAccounts() throws IOException {
    return accountSurvey.all();
  }

  @Override
  public AccountSurvey.Report someAccounts() {
    return accountSurvey.glance();
  }

  @Override
  public WhereReport where(String path) throws IOException {
    return lookups.find(path);
  }

  @Override
  public RingPlan ring(String name, List<String> weights) throws IOException {
    return plans.plan(name, weights);
  }

  @Override
  public JobSurvey.Listing jobs() throws IOException {
    return surveys.jobs();
  }

  @Override
  public String steer(Steering steering) throws IOException {
    return surveys.steer(steering);
  }

  @Override
  public void resumeReplication(String user) throws IOException {
    surveys.resumeReplication(user);
  }

  @Override
  public RingsPushed pushRings(String user) throws IOException, Refused {
    return plans.push(user);
  }

  @Override
  public RingApplied apply(RingOrder order, String user) throws IOException, Refused {
    return plans.apply(order, user);
  }

  @Override
  public SettingsOverview settings(Optional<String> key, boolean all) throws Refused {
    return orRefused(() -> shared.get(key, all));
  }

  @Override
  public SettingsOverview change(SettingsChange change) throws Refused {
    return orRefused(() -> shared.changeByLogIn(change));
  }

  private static <T> T orRefused(Supplier<T> work) throws Refused {
    try {
      return work.get();
    } catch (UserMistake e) {
      throw new Refused(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() {
    changes.close();
    surveys.close();
  }
}
