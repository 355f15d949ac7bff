package org.martlet.launcher.serve;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.martlet.cli.terminal.TerminalSecrets;
import org.martlet.cli.user.UserApi;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.ClockFile;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.server.ServerTimeouts;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.runtime.Chores;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.Readiness;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TlsFiles;
import org.martlet.control.cluster.Platform;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.log.ProcessLog;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.FastDirectories;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.HomeRepair;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.role.ConsoleService;
import org.martlet.launcher.role.ProxyService;
import org.martlet.launcher.role.Running;
import org.martlet.launcher.role.ServerProcess;
import org.martlet.launcher.role.StorageNode;
import org.martlet.launcher.serve.MachineService.Context;
import org.martlet.proxyserver.ConsoleConfig;
import org.martlet.proxyserver.ListenConfig;
import org.martlet.proxyserver.StartGate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/// The storage node, the proxy and the console of a machine, in this process.
public final class MachineServer {
  private static final Logger LOG = LoggerFactory.getLogger(MachineServer.class);
  private static final String READY = "Martlet is ready.\n";

  private final List<MachineService> services;
  private final Map<String, String> variables;
  private final ConsoleWish wish;

  public MachineServer(List<MachineService> services, Map<String, String> variables) {
    this(services, variables, ConsoleWish.USUAL);
  }

  private MachineServer(
      List<MachineService> services, Map<String, String> variables, ConsoleWish wish) {
    this.wish = wish;
    this.services = List.copyOf(services);
    this.variables = Map.copyOf(variables);
  }

  /// The same with other variables for the first user. Those for files stay the process's.
  MachineServer with(Map<String, String> others, ConsoleWish console) {
    return new MachineServer(services, others, console);
  }

  /// The same with a further service.
  MachineServer and(MachineService more) {
    return new MachineServer(
        Stream.concat(services.stream(), Stream.of(more)).toList(), variables, wish);
  }

  /// Serves until the process is told to stop. Never returns.
  ///
  /// @param home must exist
  /// @param out for the addresses, and a first key or the name of its file
  /// @throws UserMistake if it cannot start because of a problem that the user can fix
  public void run(Home home, VerboseOption verbose, PrintWriter out) {
    Logging.toStandardOutput();
    checkVariables().ifPresent(warning -> LOG.warn("{}", warning));
    FirstUser user;
    try {
      prepare(home);
      user = FirstUser.read(variables).withBuckets(BucketFolders.due(home));
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
    unread(home).forEach(warning -> LOG.warn("{}", warning));
    Optional<DirectoryLink> link = HomeFailover.linkFor(home);
    ServerProcess process = process(linked(home, link)).brief();
    try {
      (verbose.isOn() ? process : process.quietBut(FirstUserWork.class))
          .auditedIn(linked(home, link).audit())
          .serve(
              (cluster, runtime, running) ->
                  start(new Context(home, cluster, runtime, running), link, user, out));
    } catch (UserMistake e) {
      throw link.isEmpty()
          ? e
          : new UserMistake(DirectoryLink.resolvedIn(String.valueOf(e.getMessage())), e);
    }
  }

  /// The home by the path that the servers keep, which stays right when the home moves.
  private static Home linked(Home home, Optional<DirectoryLink> link) {
    return link.map(DirectoryLink::path).map(HomeCopies::on).orElse(home);
  }

  /// Starts the same servers in a process whose log and signals belong to the caller.
  ///
  /// @param running stops them
  public Context startIn(Home home, Platform platform, ProcessLog log, Running running)
      throws IOException {
    prepare(home);
    CompletableFuture<Context> made = new CompletableFuture<>();
    process(home)
        .brief()
        .auditedIn(home.audit())
        .startIn(
            platform,
            log,
            running,
            (cluster, runtime, parts) -> {
              made.complete(new Context(home, cluster, runtime, parts));
              return start(
                  made.join(),
                  Optional.empty(),
                  FirstUser.read(variables),
                  new PrintWriter(Writer.nullWriter()));
            });
    return made.join();
  }

  /// Finds mistakes in the variables; call it before anything is written.
  ///
  /// @return a warning
  public Optional<String> checkVariables() {
    Optional<String> warning = StrayVariables.check(variables);
    FirstUser.read(variables);
    return warning;
  }

  /// Checks the files of a home, and the variables.
  void check(Home home, CommandLine command) {
    checkVariables().ifPresent(warning -> command.getErr().println("warning: " + warning));
    unread(home).forEach(warning -> command.getErr().println("warning: " + warning));
    checkSecrets(home);
    process(home).checkOnly(command);
  }

  private List<String> unread(Home home) {
    return new UnreadFiles(Path.of("/"), variables).beside(home);
  }

  /// Keeps the present paths of the home, which may move later.
  static ServerProcess process(Home home) {
    return new ServerProcess(
        home.clusterFile(),
        files -> {
          files.refuseSamples();
          files.proxy(home.file(ConfigRole.PROXY_SERVER));
          files.node(home.etc());
        });
  }

  private void prepare(Home home) throws IOException {
    home.serve();
    repairOf(home).mend().forEach(failure -> LOG.warn("{}", failure));
    checkDisks(home.change(Disks::sortOut));
    checkAddress(home.machine().network());
    if (Home.isRoot() && !Files.getOwner(home.root()).getName().equals("root")) {
      LOG.warn(
          "this server runs as root, but its home belongs to {}, who cannot use what root writes to"
              + " the disks: run it as that user",
          Files.getOwner(home.root()).getName());
    }
    FastDirectories.tidy(home.machine(), lastRun(home.machine()));
    checkSecrets(home);
    HomeCopies.started(home);
    for (MachineService service : services) {
      service.prepare(home);
    }
    // The home may lie elsewhere now, or have got an authority.
    home.change(machine -> machine);
    new ClusterValuesCopy(home).takeAtStart();
  }

  /// Before the servers start, only the disks can witness the clock.
  private static Instant lastRun(Machine machine) {
    Instant now = Instant.now();
    return machine.disks().stream()
        .flatMap(disk -> new ClockFile(new RealDisk(), disk.path(), "object").read().stream())
        .map(WitnessedClock.Note::reckoned)
        .max(Instant::compareTo)
        .filter(now::isAfter)
        .orElse(now);
  }

  /// @throws UserMistake if `cluster.toml` is wrong, or does not fit the disks
  private static void checkSecrets(Home home) {
    if (!ServerFiles.clusterId(home.clusterFile()).equals(home.machine().cluster())) {
      throw new UserMistake(
          "hash_prefix or hash_suffix has changed in %s or in a variable, so nothing on the disks can be found: restore the values of the first start"
              .formatted(home.clusterFile()));
    }
  }

  /// Only the launcher can tell whether changed settings still load.
  static HomeRepair repairOf(Home home) {
    return new HomeRepair(home, List.of(), () -> hasValidSettings(home));
  }

  private static boolean hasValidSettings(Home home) {
    try {
      checkSecrets(home);
      return process(home).problemsWith(ConfigFiles.inForce(home.clusterFile())).isEmpty();
    } catch (UserMistake | ConfigException e) {
      return false;
    }
  }

  private static void checkDisks(Machine machine) {
    List<String> missing =
        machine.disks().stream()
            .flatMap(
                disk ->
                    Disks.whyMissing(machine, disk).map(why -> Disks.missing(disk, why)).stream())
            .toList();
    if (!missing.isEmpty() && missing.size() == machine.disks().size()) {
      throw new UserMistake("this machine has no disk left:\n" + String.join("\n", missing));
    }
    missing.forEach(line -> LOG.error("{}", line));
  }

  static void checkAddress(Network network) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(network.storageHost(), 0));
    } catch (BindException e) {
      throw new UserMistake(
          "cannot listen on %s, which is no address of this machine now. If the network is not up yet, start again later. If the address has changed: martlet cluster readdress --address NEW"
              .formatted(network.address()),
          e);
    }
  }

  /// @return what to do when the servers are ready
  private Runnable start(
      Context context, Optional<DirectoryLink> link, FirstUser user, PrintWriter out)
      throws IOException {
    Home home = context.home();
    Chores chores = context.runtime().clock().chores();
    Home linked = linked(home, link);
    HomeKeeper keeper =
        HomeKeeper.start(
            home,
            chores,
            disk -> HomeFailover.isIn(context, disk, "hung", "offline", "closed", "refused"));
    context.running().add("copies of the home", keeper);
    link.ifPresent(disk -> HomeFailover.start(context, disk, keeper));
    context.running().add("records on the disks", RecordKeeper.start(home, chores));
    for (MachineService service : services) {
      context.runtime().mount(behind -> service.before(behind, context));
    }
    SettingsKeeper settings =
        new SettingsKeeper(
            new ClusterValuesCopy(home), context.cluster(), context.runtime(), keeper);
    context.runtime().mount(settings::before);
    StorageNode.startBesideProxy(
        linked.etc(), context.cluster(), context.runtime(), context.running());
    CompletableFuture<FirstUserWork> begun = new CompletableFuture<>();
    ProxyService.Started proxy =
        ProxyService.start(
            linked.file(ConfigRole.PROXY_SERVER),
            new StartGate(request -> begun.isDone() && begun.join().admits(request)),
            context.cluster(),
            context.runtime(),
            context.running());
    context.running().giveGraceIf(() -> mayHaveSuccessor(context, proxy.config().listen()));
    settings.start();
    showClusterCertificate(context, linked, proxy);
    String console = wish.isOn() ? startConsole(context, linked, proxy) : "off";
    for (MachineService service : services) {
      service.start(context);
    }
    String banner = ServeBanner.of(home, context.cluster(), proxy, console, user);
    String url = ServeBanner.url(home.machine(), proxy);
    FirstUserWork work =
        new FirstUserWork(
            user,
            home,
            () -> UserApi.ofOwnProxy(proxy.proxy().api(), context.cluster().secret()),
            proxy.proxy().accessKeys()::find,
            key -> {
              String text = ServeBanner.firstKey(user, key, url);
              String shown = TerminalSecrets.firstPassword(home, user.login(), text);
              return () -> print(out, shown + "\n");
            });
    context.running().add("first user", work).start();
    begun.complete(work);
    context.runtime().readiness().add(home.isAlone() ? work::whyNotReady : work::whyMemberNotReady);
    // Also without a signal, the wait for the word "ready" must end with the server.
    AutoCloseable endOfWelcome = context.runtime().readiness()::stopping;
    context.running().add("welcome", endOfWelcome);
    return () -> {
      welcome(context.runtime().readiness(), banner, out);
      work.welcomed();
      // The first status after a restore must already know what the restore has lost.
      var _ = proxy.seals().findings();
    };
  }

  /// The grace lets clients move to another proxy. A machine that is alone has none to offer,
  /// unless its settings say so.
  private static boolean mayHaveSuccessor(Context context, ListenConfig listen) {
    return !listen.timeouts().grace().equals(ServerTimeouts.USUAL_GRACE)
        || listen.sharedPort()
        || listen.keptPorts().isPresent()
        || !context.cluster().separateProxies().isEmpty()
        || !context.home().isAlone();
  }

  /// Scripts wait for the word "ready", so it comes only when that is true.
  private static void welcome(Readiness readiness, String banner, PrintWriter out) {
    List<String> whyNot = readiness.whyNot();
    if (whyNot.isEmpty()) {
      print(out, READY + banner);
      return;
    }
    print(out, "Martlet serves, but waits: " + String.join("; ", whyNot) + "\n" + banner);
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                while (readiness.await(Duration.ZERO)) {
                  if (readiness.whyNot().isEmpty()) {
                    print(out, READY);
                    return;
                  }
                  Thread.sleep(Duration.ofSeconds(1));
                }
              } catch (InterruptedException e) {
                LOG.debug("stopped before it was ready", e);
              }
            });
  }

  private static void print(PrintWriter out, String text) {
    out.print(text);
    out.flush();
  }

  /// A certificate of the operator's is for the names that clients use. At the machine's address,
  /// other machines and commands expect the cluster's.
  private static void showClusterCertificate(Context context, Home home, ProxyService.Started proxy)
      throws IOException {
    Optional<TlsFiles> own = proxy.config().tls().server().files();
    if (home.hasAuthority() && own.isPresent() && !own.get().equals(home.certificate())) {
      ServerTlsConfig inner =
          new ServerTlsConfig(
              Optional.of(home.certificate()), proxy.config().tls().server().minVersion(), false);
      proxy
          .tls()
          .orElseThrow()
          .showAt(
              home.machine().network().proxy().host(),
              context.runtime().certificates().open(inner).orElseThrow());
    }
  }

  /// @return its URL
  private String startConsole(Context context, Home home, ProxyService.Started proxy)
      throws IOException {
    ConsoleConfig config = proxy.config().console();
    Network network = home.machine().network();
    Optional<ServerTls> tls = proxy.tls();
    if (tls.isEmpty() && config.needsTls()) {
      TlsFiles files = home.certificateForBrowsers(context.runtime().clock());
      tls = context.runtime().certificates().open(ServerTlsConfig.with(files));
    }
    ConsoleService console =
        new ConsoleService(
            proxy, tls, context.cluster(), context.runtime(), context.running(), List.of());
    int port = console.listen(config.port() == 0 ? network.ports().console() : config.port());
    boolean isSecure = tls.isPresent() && config.trustedProxies().isEmpty();
    proxy.console().to(host -> wish.url(host, proxy.proxy().port(), config, isSecure, port));
    return network.url(isSecure, config.host(), port);
  }
}
