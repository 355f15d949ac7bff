package org.martlet.launcher;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.cli.bench.BenchCommand;
import org.martlet.cli.config.ConfigCommand;
import org.martlet.cli.declare.ApplyFileCommand;
import org.martlet.cli.device.DeviceInfoCommand;
import org.martlet.cli.device.InitDeviceCommand;
import org.martlet.cli.device.ObjectInfoCommand;
import org.martlet.cli.device.RejoinDeviceCommand;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.encryption.EncryptionCommand;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.cli.mirror.MirrorCommand;
import org.martlet.cli.move.StoragePolicyCommand;
import org.martlet.cli.plan.PlanCommand;
import org.martlet.cli.remote.RealmCommand;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.restore.RestoreBucketCommand;
import org.martlet.cli.ring.RingCommand;
import org.martlet.cli.ring.SecretCommand;
import org.martlet.cli.salvage.SalvageCommand;
import org.martlet.cli.segments.SegmentsCommand;
import org.martlet.cli.status.AccountsCommand;
import org.martlet.cli.status.ConfirmClockCommand;
import org.martlet.cli.status.FinalizeCommand;
import org.martlet.cli.status.FsckCommand;
import org.martlet.cli.status.JobsCommand;
import org.martlet.cli.status.LogCommand;
import org.martlet.cli.status.LogLevelCommand;
import org.martlet.cli.status.QuotaCommand;
import org.martlet.cli.status.RepairCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.cli.status.TraceCommand;
import org.martlet.cli.user.AccessCommand;
import org.martlet.cli.user.GroupsCommand;
import org.martlet.cli.user.IdentityCommand;
import org.martlet.cli.user.KeysCommand;
import org.martlet.cli.user.PoliciesCommand;
import org.martlet.cli.user.UsersCommand;
import org.martlet.cli.where.WhereCommand;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.Version;
import org.martlet.control.cluster.Platform;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.notices.NoticesCommand;
import org.martlet.launcher.role.ContainerServerCommand;
import org.martlet.launcher.role.KeepPortsCommand;
import org.martlet.launcher.role.NetworkMemory;
import org.martlet.launcher.role.NodeCommand;
import org.martlet.launcher.role.ObjectServerCommand;
import org.martlet.launcher.role.ProxyServerCommand;
import org.martlet.launcher.serve.MinioServerCommand;
import org.martlet.launcher.serve.ServeCommand;
import org.martlet.launcher.training.Training;
import org.martlet.launcher.up.UpCommand;
import org.martlet.ringbuilder.cli.GetNodesCommand;
import org.martlet.ringbuilder.cli.RingBuilderCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/// The one command.
@Command(
    name = "martlet",
    description =
        "An object store with the S3 and Swift APIs and a web console, for one machine or many.",
    commandListHeading = "",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true,
    versionProvider = Martlet.VersionLine.class,
    footer = {
      "",
      "Try it: martlet up",
      "More about a command: martlet help COMMAND",
      "All commands: martlet help all"
    })
public final class Martlet implements Runnable {
  private static final int USAGE_WIDTH = 100;
  private static final int EXIT_MISTAKE = 1;

  /// The process found that its own state is broken, and stopped at once. After a restart, it
  /// recovers as after a crash.
  private static final int EXIT_BROKEN = 70;

  /// The commands that `martlet --help` lists: at most twenty.
  private static final Set<String> FIRST_PAGE =
      Set.of(
          "up",
          "serve",
          "cluster",
          "disk",
          "config",
          "users",
          "groups",
          "keys",
          "policies",
          "apply",
          "remote",
          "import",
          "restore",
          "mirror",
          "quota",
          "status",
          "log",
          "jobs",
          "fsck",
          "repair");

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    NetworkMemory.limitThisProcess(List.of(arguments));
    Thread.setDefaultUncaughtExceptionHandler(new FatalErrors(Martlet::stopBroken));
    followNames();
    // Otherwise Java keeps the password in https_proxy from the proxy that it is for.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    String scratch = System.getProperty("martlet.training");
    int code = scratch == null ? execute(arguments) : train(Path.of(scratch));
    Logging.stop();
    System.exit(code);
  }

  private static int execute(String... arguments) {
    return commandLine(arguments).execute(arguments);
  }

  /// For `martlet make-archive`.
  private static int train(Path scratch) {
    try {
      new Training(MachineServices.server(), Martlet::execute).run(scratch);
    } catch (IOException | InterruptedException | RuntimeException e) {
      e.printStackTrace();
      // Its server would stop in order, and end the process with 0.
      stopBroken();
    }
    return 0;
  }

  /// Every new connection looks up its server's name again. By default, Java would keep an address
  /// for 30 seconds, in which it may move to another machine, and remember an unknown name for 10.
  private static void followNames() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  private static void stopBroken() {
    try {
      Logging.stop();
    } finally {
      Runtime.getRuntime().halt(EXIT_BROKEN);
    }
  }

  static CommandLine commandLine(String... arguments) {
    CommandLine command = new CommandLine(new Martlet());
    wanted(groups(), arguments).forEach(command::addSubcommand);
    listInHelp(command, FIRST_PAGE::contains);
    command.setParameterExceptionHandler(
        new UnknownCommands(command.getParameterExceptionHandler()));
    command.setUsageHelpWidth(USAGE_WIDTH);
    command.setCaseInsensitiveEnumValuesAllowed(true);
    command.setExecutionExceptionHandler(Martlet::report);
    return command;
  }

  /// Chooses by their names which commands the help lists.
  static void listInHelp(CommandLine root, Predicate<String> which) {
    root.getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            help ->
                groups().stream()
                    .map(group -> group.listed(help, which))
                    .collect(Collectors.joining()));
  }

  /// The command that the first argument names, or all of them if it names none. Reading how each
  /// is called takes most of the start of a short command.
  private static List<Object> wanted(List<CommandGroup> groups, String... arguments) {
    if (List.of(arguments).equals(List.of("--version"))) {
      return List.of();
    }
    List<Object> all = groups.stream().flatMap(group -> group.commands().stream()).toList();
    List<Object> named =
        all.stream()
            .filter(command -> !(command instanceof AboutCommands))
            .filter(
                command -> arguments.length > 0 && CommandGroup.name(command).equals(arguments[0]))
            .toList();
    return named.isEmpty() ? all : named;
  }

  /// `docs/reference/commands.md` has the same groups.
  private static List<CommandGroup> groups() {
    return List.of(
        CommandGroup.of(
            "Start",
            new UpCommand(),
            new ServeCommand(MachineServices.server()),
            new MinioServerCommand(MachineServices.server(), System.getenv()),
            new PlanCommand()),
        CommandGroup.of(
            "Grow and repair", new ClusterCommands(), new DiskCommands(), new ConfigCommand()),
        CommandGroup.of(
            "Users and buckets",
            new UsersCommand(),
            new GroupsCommand(),
            new KeysCommand(),
            new PoliciesCommand(),
            new ApplyFileCommand(),
            new RealmCommand(),
            new RemoteCommand(),
            new ImportCommands(),
            new RestoreBucketCommand(),
            new MirrorCommand(),
            new AccessCommand(),
            new IdentityCommand(),
            new AccountsCommand(),
            new QuotaCommand()),
        CommandGroup.of(
            "Inspect",
            new StatusCommand(),
            new LogCommand(),
            new TraceCommand(),
            new WhereCommand(),
            new DeviceInfoCommand(),
            new ObjectInfoCommand(),
            new BenchCommand()),
        CommandGroup.of(
            "Maintain",
            new JobsCommand(),
            new FsckCommand(Platform.system()),
            new RepairCommand(),
            new SegmentsCommand(Platform.system()),
            new RejoinDeviceCommand(),
            new ConfirmClockCommand(),
            new SalvageCommand(new RealDisk()),
            new FinalizeCommand(),
            new SecretCommand(),
            new EncryptionCommand(),
            new StoragePolicyCommand(),
            new LogLevelCommand()),
        CommandGroup.of(
            "Set up a cluster by hand",
            new NodeCommand(),
            new ProxyServerCommand(),
            new ObjectServerCommand(),
            new ContainerServerCommand(),
            new KeepPortsCommand(),
            new InitDeviceCommand(),
            new RingBuilderCommand(),
            new RingCommand(),
            new GetNodesCommand()),
        CommandGroup.of(
            "Get help",
            new HelpCommand(),
            new CompletionCommand(),
            new ManPagesCommand(),
            new NoticesCommand()));
  }

  /// For a mistake of the user, or a file that cannot be used, prints only a message. Anything else
  /// is a defect, and is printed with its stack trace.
  private static int report(Exception e, CommandLine command, CommandLine.ParseResult result) {
    PrintWriter err = command.getErr();
    if (e instanceof UserMistake || e instanceof Md5.Missing) {
      err.println("martlet: " + e.getMessage());
    } else if ((e instanceof UncheckedIOException ? e.getCause() : e)
        instanceof FileSystemException fault) {
      err.println("martlet: " + Failures.inWords(fault));
    } else {
      err.println("martlet: unexpected error, please report it:");
      e.printStackTrace(err);
    }
    err.flush();
    return EXIT_MISTAKE;
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  /// What `--version` prints.
  static final class VersionLine implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"martlet " + Version.text()};
    }
  }
}
