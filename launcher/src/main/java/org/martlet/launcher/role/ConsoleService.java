package org.martlet.launcher.role;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.server.ServerTls;
import org.martlet.console.Console;
import org.martlet.console.ConsoleSettings;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.status.Surveys;
import org.martlet.proxyserver.ConsoleConfig;
import org.martlet.proxyserver.ProxyServer;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.proxyserver.StartGate;
import org.martlet.proxyserver.auth.ReloadableAuth;

/// The web console, wired to the proxy of this process.
public final class ConsoleService {
  private static final int CONNECTIONS = 512;

  private final ProxyServerConfig file;
  private final Optional<ServerTls> tls;
  private final SharedRuntime runtime;
  private final Running running;
  private final Surveys surveys;
  private final Console console;
  private final StartGate gate;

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
    this.gate = started.gate();
    this.tls = tls;
    this.runtime = runtime;
    this.running = running;
    ConsoleConfig config = file.console();
    this.surveys = started.control().surveys();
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
            ConsoleUsers.of(proxy, cluster.sessionKeys()),
            cluster.secret(),
            new Console.Environment(
                runtime.clock(),
                running.add(
                    "console's threads",
                    Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("console-", 0).factory())),
                runtime.audit()));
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
            gate.before(console),
            ServerMeters.unseen(),
            RequestLog.NONE,
            runtime.clock());
    running.addPublic("console", server, List.of(server));
    surveys.watch();
    runtime.surveys().servedBy(surveys);
    return server.port();
  }
}
