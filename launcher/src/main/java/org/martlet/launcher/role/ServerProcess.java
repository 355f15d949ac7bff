package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.Trial;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.PeriodicCollections;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ClusterConfig;
import org.martlet.control.cluster.Platform;
import org.martlet.control.cluster.RingFetching;
import org.martlet.control.log.ProcessLog;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/// A process of servers in the foreground: it checks their files, starts them, and reads the files
/// again at SIGHUP. Every command that serves starts here: `serve`, `up` and the single roles.
public final class ServerProcess {
  /// Scripts wait for the line `ServerCommand ready`.
  private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

  private final Path clusterFile;
  private final Consumer<FileCheck> files;
  private boolean brief;
  private Optional<Class<?>> quietBut = Optional.empty();
  private UnaryOperator<AuditConfig> auditing = UnaryOperator.identity();
  private Optional<ProcessMemory.Disks> embedded = Optional.empty();
  private Optional<Terminal> terminal = Optional.empty();

  private record Terminal(Path logFile, Runnable whenStopping) {}

  /// @param files checks the servers' own files
  public ServerProcess(Path clusterFile, Consumer<FileCheck> files) {
    this.clusterFile = clusterFile;
    this.files = files;
  }

  /// Leaves the defaults out of the log: for all servers together they are several hundred lines.
  public ServerProcess brief() {
    brief = true;
    return this;
  }

  /// Until the servers are ready, logs only warnings, clients' requests, and one class's lines.
  public ServerProcess quietBut(Class<?> heard) {
    quietBut = Optional.of(heard);
    return this;
  }

  /// Writes the audit log to a directory, unless the cluster's file says otherwise.
  public ServerProcess auditedIn(Path directory) {
    auditing = config -> config.orIn(directory);
    return this;
  }

  /// Keeps the cache of the databases small, for a process that shares a laptop.
  public ServerProcess withSmallCacheFor(int disks) {
    embedded = Optional.of(ProcessMemory.Disks.small(disks));
    return this;
  }

  /// The process belongs to the user's terminal: the log goes to a file by default, and SIGHUP
  /// stops it.
  ///
  /// @param whenStopping tells the user
  public ServerProcess inTerminal(Path logFile, Runnable whenStopping) {
    terminal = Optional.of(new Terminal(logFile, whenStopping));
    return this;
  }

  /// The servers of a process.
  public interface Servers {
    /// Starts them, and adds everything that it opens to `running`.
    ///
    /// @return runs once they are ready, or have had their time for that
    Runnable start(Cluster cluster, SharedRuntime runtime, Running running) throws IOException;
  }

  /// Only checks the files, and prints the result.
  ///
  /// @throws UserMistake if any file is wrong
  public void checkOnly(CommandLine command) {
    FileCheck check = new FileCheck();
    load(check, Platform.system());
    List<String> warnings =
        Stream.of(
                check.warningsOfFiles(),
                check.warnings(),
                memory(check).warning().stream().toList())
            .flatMap(List::stream)
            .toList();
    warnings.forEach(warning -> command.getErr().println("warning: " + warning));
    command
        .getOut()
        .println(
            "all files are good" + (warnings.isEmpty() ? "" : " enough to start, with warnings"));
  }

  /// Why the servers would not start with these settings of the cluster; empty if they would.
  public Optional<String> problemsWith(Trial settings) {
    FileCheck check = new FileCheck(settings);
    check.clusterFile(clusterFile);
    files.accept(check);
    try {
      check.finish();
      return Optional.empty();
    } catch (UserMistake e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private ProcessMemory memory(FileCheck check) {
    return ProcessMemory.ofThisProcess(
        embedded.orElseGet(() -> ProcessMemory.Disks.of(check.devices())));
  }

  private Cluster load(FileCheck check, Platform platform) {
    check.environment(System.getenv());
    Optional<Cluster> cluster = check.cluster(clusterFile, platform);
    files.accept(check);
    check.finish();
    return cluster.orElseThrow();
  }

  /// Starts the servers, and serves until the process is told to stop. Never returns.
  ///
  /// @throws UserMistake if they cannot start because of a problem that the user can fix
  public void serve(Servers servers) {
    run(servers, true);
  }

  /// Starts the servers, runs what they return at once, and stops them.
  public void startAndStop(Servers servers) {
    run(servers, false);
  }

  /// Starts the servers in a process whose log and signals belong to the caller.
  ///
  /// @param running stops them
  public void startIn(Platform platform, ProcessLog log, Running running, Servers servers)
      throws IOException {
    FileCheck check = new FileCheck();
    Cluster cluster = load(check, platform);
    SharedRuntime runtime = share(cluster, memory(check), log, running).runtime();
    servers.start(cluster, runtime, running).run();
    runtime.readiness().started();
  }

  private record Shared(SharedRuntime runtime, LiveFiles.LiveFile<ClusterConfig> file) {}

  /// Starts what all servers of the process need.
  private Shared share(Cluster cluster, ProcessMemory memory, ProcessLog log, Running running) {
    AuditConfig audit = auditing.apply(cluster.config().audit());
    SharedRuntime runtime =
        running.add("runtime", new SharedRuntime(memory.databases(), cluster, log, audit));
    if (brief) {
      runtime.configuration().leaveOutDefaults();
    }
    LiveFiles.LiveFile<ClusterConfig> file =
        runtime.configuration().read(ConfigRole.CLUSTER, clusterFile, ClusterConfig::read);
    file.onChange(
        ReloadedKeys.CLUSTER,
        changed -> {
          cluster.change(changed);
          log.apply(changed.log());
        });
    cluster.watch(runtime.timer());
    running.add("ring fetching", RingFetching.start(cluster, runtime.audit()));
    return new Shared(runtime, file);
  }

  private void run(Servers servers, boolean stays) {
    FileCheck check = new FileCheck();
    Cluster cluster = load(check, Platform.system());
    check.warnings().forEach(warning -> LOG.warn("{}", warning));
    // If a reload is requested while the process starts, it waits for the end of the start.
    CompletableFuture<Runnable> reload = new CompletableFuture<>();
    if (terminal.isEmpty()) {
      Signals.on("HUP", () -> reload.join().run());
    }
    try (Running running = new Running()) {
      ProcessLog log =
          running.add("log", ProcessLog.start(cluster.log(), terminal.map(Terminal::logFile)));
      ProcessMemory memory = memory(check);
      LOG.info("{}", memory.summary());
      memory.warning().ifPresent(warning -> LOG.warn("{}", warning));
      Optional<Runnable> endOfQuiet =
          quietBut.map(
              heard ->
                  log.quietStart(
                      cluster.log(), Set.of(heard.getName()), UserRequests.LIST.path().toString()));
      Shared shared = share(cluster, memory, log, running);
      SharedRuntime runtime = shared.runtime();
      Runnable whenServing = servers.start(cluster, runtime, running);
      if (!stays) {
        whenServing.run();
        return;
      }
      PeriodicCollections.endAtRest();
      reload.complete(
          () -> reload(cluster, runtime, () -> log.apply(shared.file().config().log())));
      running.serve(
          runtime.readiness(),
          () -> {
            endOfQuiet.ifPresent(Runnable::run);
            sayWhetherReady(runtime.readiness().whyNot());
            log.flush();
            whenServing.run();
          },
          terminal.map(Terminal::whenStopping).orElse(() -> LOG.info("stopping")));
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private static void sayWhetherReady(List<String> whyNot) {
    if (whyNot.isEmpty()) {
      LOG.info("ready");
    } else {
      LOG.warn("serves, but is not ready: {}", String.join("; ", whyNot));
    }
  }

  /// @param levels applies the file's levels, even if others were set in the meantime
  private static void reload(Cluster cluster, SharedRuntime runtime, Runnable levels) {
    LOG.info("reading the files again");
    if (runtime.configuration().reload()) {
      levels.run();
    }
    runtime.certificates().check();
    cluster.checkRings();
  }
}
