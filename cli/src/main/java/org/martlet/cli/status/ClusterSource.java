package org.martlet.cli.status;

import java.io.IOException;
import java.util.List;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.jobs.Steering;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogSurvey;

/// Where a command learns about a cluster: from its servers, or from one proxy's admin API.
///
/// - Errors: a [UserMistake] if nobody answers, or the user may not see the cluster.
sealed interface ClusterSource extends AutoCloseable permits ServerSource, ApiSource {
  /// @param isThorough whether to count the parts of uploads, too, where that is possible
  ClusterStatus status(boolean isThorough);

  AccountSurvey.Report accounts();

  AccountNames accountNames();

  /// @param others servers to ask besides those that the cluster knows
  LogSurvey.Report log(String text, List<Endpoint> others);

  JobSurvey.Listing jobs();

  /// See [JobSurvey#steer]; an [IOException] also if the proxy refuses.
  String steer(Steering steering) throws IOException;

  @Override
  void close();
}
