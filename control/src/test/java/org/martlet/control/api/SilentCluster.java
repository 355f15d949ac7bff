package org.martlet.control.api;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogLevel;
import org.martlet.control.log.LogPage;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.where.WhereReport;

/// A cluster without servers, which repeats what it is asked.
public final class SilentCluster implements ClusterFacts {
  @Override
  public ClusterChanges changes() {
    return new ClusterChanges() {
      @Override
      public Machines machines() {
        throw none();
      }

      @Override
      public Disks disks(String machine) {
        throw none();
      }

      @Override
      public Shown show() {
        throw none();
      }

      @Override
      public Proposed plan(Optional<Wish> wish, boolean withText) {
        throw none();
      }

      @Override
      public void mark(Order order) {
        throw none();
      }

      @Override
      public void apply(Order order, String user) {
        throw none();
      }
    };
  }

  @Override
  public SettingsOverview settings(Optional<String> key, boolean all) {
    throw none();
  }

  @Override
  public SettingsOverview change(SettingsChange change) {
    throw none();
  }

  private static IllegalArgumentException none() {
    return new IllegalArgumentException("it has no machines");
  }

  @Override
  public byte[] status() throws IOException {
    throw new IOException("no server answers");
  }

  @Override
  public byte[] lately() {
    throw new IllegalArgumentException("it has no history");
  }

  @Override
  public LogSurvey.Report log(String text) {
    return new LogSurvey.Report(0, List.of(), List.of());
  }

  @Override
  public LogPage.Levels logLevels(String server) {
    return new LogPage.Levels(Map.of(server, LogLevel.INFO));
  }

  @Override
  public LogPage.Levels setLogLevel(String server, String logger, String level, String user) {
    return new LogPage.Levels(
        Map.of(String.join(" ", server, logger, user), LogLevel.parse(level)));
  }

  @Override
  public AccountSurvey.Report accounts() {
    return new AccountSurvey.Report("", true, 0, 0, 0, List.of());
  }

  @Override
  public AccountSurvey.Report allAccounts() {
    return accounts();
  }

  @Override
  public AccountSurvey.Report someAccounts() {
    return accounts();
  }

  @Override
  public RingPlan ring(String name, List<String> weights) {
    throw new IllegalArgumentException("it has no ring " + name);
  }

  @Override
  public JobSurvey.Listing jobs() throws IOException {
    throw new IOException("no server answers");
  }

  @Override
  public String steer(Steering steering) throws IOException {
    throw new IOException("no server answers for " + steering.name());
  }

  @Override
  public void resumeReplication(String user) throws IOException {
    throw new IOException("no server answers " + user);
  }

  @Override
  public RingsPushed pushRings(String user) throws Refused {
    throw new Refused("data still moves");
  }

  @Override
  public RingApplied apply(RingOrder order, String user) throws Refused {
    if (order.version() == 1) {
      throw new Refused("the ring has changed");
    }
    List<String> asked = List.of(user, order.ring(), String.join(" ", order.weights()));
    return new RingApplied(order.version(), order.moving(), asked);
  }

  @Override
  public WhereReport where(String path) {
    if (path.isEmpty()) {
      throw new IllegalArgumentException("this is not a path");
    }
    return new WhereReport(
        1, path, "object", 0, "", "object", 1, 0, false, true, List.of(), List.of(), List.of(),
        List.of(), null, null);
  }
}
