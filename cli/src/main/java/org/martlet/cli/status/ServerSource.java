package org.martlet.cli.status;

import java.io.IOException;
import java.util.List;
import org.martlet.cli.user.ProxyAccounts;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.jobs.Steering;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.status.StorageNodes;
import org.martlet.control.status.Survey;

/// Asks the servers themselves, which needs the cluster's files, but no proxy and no majority.
record ServerSource(StorageNodes nodes) implements ClusterSource {
  @Override
  public ClusterStatus status(boolean isThorough) {
    Survey survey = new Survey(nodes, nodes.cluster().timing());
    return (isThorough ? survey.countingParts() : survey).take();
  }

  @Override
  public AccountSurvey.Report accounts() {
    try {
      return new AccountSurvey(nodes.cluster(), nodes.cluster().timing()).take(nodes);
    } catch (IOException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public AccountNames accountNames() {
    return ProxyAccounts.of(nodes.cluster());
  }

  @Override
  public LogSurvey.Report log(String text, List<Endpoint> others) {
    return LogSurvey.take(nodes, others, null, text).report();
  }

  @Override
  public JobSurvey.Listing jobs() {
    return JobSurvey.take(nodes).list();
  }

  @Override
  public String steer(Steering steering) throws IOException {
    return JobSurvey.take(nodes).steer(steering);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
