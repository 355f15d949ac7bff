package org.martlet.cli.status;

import java.io.IOException;
import java.util.List;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.jobs.Steering;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.where.WhereReport;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.cluster.JobRequests;
import org.martlet.proxyserver.cluster.JobRequests.JobName;
import org.martlet.proxyserver.cluster.JobRequests.JobRate;
import org.martlet.proxyserver.cluster.JobRequests.Steered;
import org.martlet.proxyserver.cluster.StatusRequests;
import org.martlet.proxyserver.usage.UsageRequests;

/// Asks a proxy's admin API, which needs only a log-in.
public final class ApiSource implements ClusterSource {
  private final NamedLogin login;
  private UserApi api;

  /// @throws UserMistake if the log-in fails
  public ApiSource(NamedLogin login) {
    this.login = login;
    try {
      this.api = login.open();
    } catch (UserApi.Refused e) {
      throw mistake(e);
    }
  }

  @Override
  public ClusterStatus status(boolean isThorough) {
    return get(StatusRequests.STATUS, None.NONE);
  }

  @Override
  public AccountSurvey.Report accounts() {
    return get(UsageRequests.TOTAL, new UsageRequests.Extent(false));
  }

  @Override
  public AccountNames accountNames() {
    return StorageAccounts.ifTold(api);
  }

  @Override
  public LogSurvey.Report log(String text, List<Endpoint> others) {
    if (!others.isEmpty()) {
      throw new UserMistake("--server needs the cluster's files in place of a log-in");
    }
    return get(StatusRequests.LOG, new StatusRequests.LogFilter(text));
  }

  public WhereReport where(String path) {
    return get(StatusRequests.WHERE, new StatusRequests.OfPath(path));
  }

  @Override
  public JobSurvey.Listing jobs() {
    JobRequests.JobPage all = get(JobRequests.LIST, Paging.FIRST);
    return new JobSurvey.Listing(all.jobs(), all.missing());
  }

  @Override
  public String steer(Steering steering) throws IOException {
    String name = steering.name();
    try {
      Steered done =
          switch (steering.act()) {
            case PAUSE -> api.call(JobRequests.PAUSE, None.NONE, new JobName(name));
            case RESUME -> api.call(JobRequests.RESUME, None.NONE, new JobName(name));
            case RATE ->
                api.call(JobRequests.SET_RATE, None.NONE, new JobRate(name, steering.rate()));
          };
      return done.told();
    } catch (UserApi.Refused e) {
      throw new IOException(mistake(e).getMessage(), e);
    }
  }

  public <P extends Record, R> R get(Operation<P, None, R> operation, P parameters) {
    return call(operation, parameters, None.NONE);
  }

  /// @throws UserMistake if the proxy refuses, or does not answer
  public <P extends Record, B, R> R call(Operation<P, B, R> operation, P parameters, B body) {
    try {
      return renewing(operation, parameters, body);
    } catch (UserApi.Refused e) {
      throw mistake(e);
    }
  }

  /// `--watch` outlasts a token.
  private <P extends Record, B, R> R renewing(Operation<P, B, R> operation, P parameters, B body)
      throws UserApi.Refused {
    try {
      return api.call(operation, parameters, body);
    } catch (UserApi.Refused e) {
      if (e.status() != 401) {
        throw e;
      }
      UserApi expired = api;
      api = login.open();
      expired.close();
      return api.call(operation, parameters, body);
    }
  }

  private static UserMistake mistake(UserApi.Refused refusal) {
    return new UserMistake(Sheet.shown(String.valueOf(refusal.getMessage())), refusal);
  }

  @Override
  public void close() {
    api.close();
  }
}
