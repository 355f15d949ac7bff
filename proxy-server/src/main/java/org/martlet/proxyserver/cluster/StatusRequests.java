package org.martlet.proxyserver.cluster;

import java.io.IOException;
import java.util.List;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.log.LogPage;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.History;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.where.WhereReport;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.RequestAudit;

/// How the cluster is, what its servers log, and where it keeps something.
public record StatusRequests(ClusterFacts cluster) {
  public static final Operation<None, None, ClusterStatus> STATUS =
      Operation.read(
              "getClusterStatus",
              "GET /cluster/status",
              Right.OBSERVER,
              "The cluster's health, capacity, servers and devices, some seconds old.")
          .returns(ClusterStatus.class);
  static final Operation<None, None, History.Lately> HISTORY =
      Operation.read(
              "getClusterHistory",
              "GET /cluster/history",
              Right.OBSERVER,
              "Events and requests of the last 24 hours, and the trend of the capacity.")
          .returns(History.Lately.class);
  public static final Operation<LogFilter, None, LogSurvey.Report> LOG =
      Operation.read(
              "getClusterLog",
              "GET /cluster/log",
              Right.OBSERVER,
              "The latest 500 warnings and errors of all servers.")
          .with(LogFilter.class)
          .returns(LogSurvey.Report.class);
  static final Operation<OfServer, None, LogPage.Levels> LEVELS =
      Operation.read(
              "getLogLevels",
              "GET /cluster/log-levels",
              Right.OBSERVER,
              "The log levels of one of the cluster's servers.")
          .with(OfServer.class)
          .returns(LogPage.Levels.class);
  static final Operation<None, NewLevel, LogPage.Levels> SET_LEVEL =
      Operation.change(
              "setLogLevel",
              "POST /cluster/log-levels",
              Right.OPERATOR,
              "log:SetLevel",
              "Sets a log level until the server restarts.")
          .takes(NewLevel.class)
          .returns(LogPage.Levels.class);
  public static final Operation<OfPath, None, WhereReport> WHERE =
      Operation.read(
              "findReplicas",
              "GET /cluster/where",
              Right.OBSERVER,
              "Finds and verifies the replicas of an object, a bucket or an account.")
          .with(OfPath.class)
          .returns(WhereReport.class);

  /// @param text that the events contain
  public record LogFilter(@OrEmpty String text) {}

  public record OfPath(String path) {}

  record OfServer(String server) {}

  /// @param level empty for that of the logger above
  record NewLevel(String server, String logger, @OrEmpty String level) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        STATUS.toEncoded(call -> ControlErrors.asked(cluster::status)),
        HISTORY.toEncoded(call -> ControlErrors.asked(cluster::lately)),
        LOG.to(call -> cluster.log(call.parameters().text)),
        LEVELS.to(call -> ControlErrors.asked(() -> cluster.logLevels(call.parameters().server))),
        SET_LEVEL.to(this::setLevel),
        WHERE.to(call -> ControlErrors.asked(() -> cluster.where(call.parameters().path))));
  }

  private LogPage.Levels setLevel(AdminCall<None, NewLevel> call) throws IOException {
    RequestAudit entry = call.changes("");
    NewLevel given = call.body();
    entry
        .detail("server", given.server)
        .detail("logger", given.logger)
        .detail("level", given.level);
    return ControlErrors.audited(
        entry, () -> cluster.setLogLevel(given.server, given.logger, given.level, call.by().id()));
  }
}
