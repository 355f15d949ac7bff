package org.martlet.launcher.role;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.martlet.cli.user.ProxyAccounts;
import org.martlet.common.http.Refused;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.server.ServerTls;
import org.martlet.console.Console;
import org.martlet.console.ConsoleSettings;
import org.martlet.console.Users;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.RingPlan;
import org.martlet.control.capacity.CapacityHistory;
import org.martlet.control.change.ConsoleChanges;
import org.martlet.control.change.Installation;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.disk.MachineDisks;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogPage;
import org.martlet.control.ring.RingPlans;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogLevels;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.status.Surveys;
import org.martlet.control.where.Lookups;
import org.martlet.control.where.WhereReport;
import org.martlet.proxyserver.ConsoleConfig;
import org.martlet.proxyserver.ProxyServer;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.proxyserver.auth.ReloadableAuth;

/// The web console, wired to the proxy of this process.
public final class ConsoleService {
  private static final int CONNECTIONS = 512;
  private static final Duration ANSWER = Duration.ofSeconds(30);

  private final ProxyServerConfig file;
  private final Optional<ServerTls> tls;
  private final SharedRuntime runtime;
  private final Running running;
  private final Surveys surveys;
  private final Console console;

  /// @param tls the certificate for browsers, if the console uses TLS
  /// @param samples users whose keys everybody knows; only `martlet up` has some
  public ConsoleService(
      ProxyService.Started started,
      Optional<ServerTls> tls,
      Cluster cluster,
      SharedRuntime runtime,
      Running running,
      List<ConsoleSettings.Sample> samples) {
    ProxyServer proxy = started.proxy();
    this.file = started.config();
    this.tls = tls;
    this.runtime = runtime;
    this.running = running;
    ConsoleConfig config = file.console();
    Users users =
        new ConsoleUsers(
            proxy.users(),
            new FederatedUsers(
                proxy.federation(), proxy::policiesOf, cluster.sealingKeys(), new SecureRandom()),
            proxy.guesses(),
            proxy.accessKeys()::find);
    this.surveys =
        running.add(
            "surveys",
            new Surveys(
                cluster,
                runtime.metrics().registry(),
                runtime.instance().id(),
                runtime.log(),
                runtime.clock(),
                CapacityHistory.in(proxy::ownObjects),
                patience -> new NodeClient(cluster, patience)));
    this.console =
        new Console(
            new ConsoleSettings(
                config.trustedProxies(),
                config.clientUrl(),
                file.tls().server().files().isPresent() && file.tls().port() == 0,
                proxy.port(),
                samples.stream().filter(sample -> isUnchanged(proxy.users(), sample)).toList(),
                ConsoleEndpoints.of(file)),
            proxy.api(),
            users,
            new Facts(
                surveys,
                new AccountSurvey(cluster, runtime.clock()),
                new Lookups(cluster, () -> ProxyAccounts.of(cluster)),
                new LogLevels(cluster),
                new RingPlans(cluster, config.builders(), runtime.clock()),
                running.add(
                    "console's changes",
                    changes(
                        cluster,
                        runtime,
                        Installation.of(cluster, !samples.isEmpty(), config.builders())))),
            cluster.secret(),
            new Console.Environment(
                runtime.clock(),
                running.add(
                    "console's threads",
                    Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("console-", 0).factory())),
                runtime.audit()));
  }

  private static ConsoleChanges changes(
      Cluster cluster, SharedRuntime runtime, Installation installation) {
    NodeClient client = NodeClient.over(runtime.client(), cluster, ANSWER);
    return new ConsoleChanges(cluster, client, installation, new MachineDisks(cluster, client)::of);
  }

  private static boolean isUnchanged(ReloadableAuth users, ConsoleSettings.Sample sample) {
    return users.userKey(sample.user()).filter(user -> user.key().equals(sample.key())).isPresent();
  }

  /// Serves it on a port of the configured address. It keeps a history of the cluster from now on,
  /// not only from when somebody first looks.
  ///
  /// @param port 0 lets the system choose
  /// @return the port that is bound
  public int listen(int port) throws IOException {
    HttpServer server =
        HttpServer.start(
            HttpServerConfig.on(file.console().host(), port)
                .withMaxConnections(CONNECTIONS)
                .withSharedPort(file.listen().sharedPort()),
            file.console().trustedProxies().isEmpty() ? tls : Optional.empty(),
            runtime.loops(),
            console,
            ServerMeters.unseen(),
            RequestLog.NONE,
            runtime.clock());
    running.addPublic("console", server, List.of(server));
    surveys.watch();
    runtime.surveys().servedBy(surveys);
    return server.port();
  }

  /// The state of the cluster, for the console.
  private record Facts(
      Surveys surveys,
      AccountSurvey accountSurvey,
      Lookups lookups,
      LogLevels levels,
      RingPlans plans,
      ClusterChanges changes)
      implements ClusterFacts {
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
  }
}
