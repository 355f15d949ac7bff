package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.runtime.Failures;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.DiskPatterns;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.MinioVariables.Setting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet server`: [ServeCommand] with MinIO's command line and variables.
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Like serve, with the command line and the variables of MinIO.",
      "At the first start, each empty folder in a directory becomes a bucket."
    },
    footer = {
      "",
      "Variables; each may instead end in _FILE and name a file:",
      "  MINIO_ROOT_USER, MINIO_ROOT_PASSWORD  the key for S3; default: a random one, shown once",
      "  MINIO_API_CORS_ALLOW_ORIGIN           origins of scripts in browsers; default: all",
      "  MINIO_DEFAULT_BUCKETS, MINIO_DOMAIN, MINIO_SITE_REGION",
      "  MINIO_NOTIFY_WEBHOOK_*                receivers of events: docs/use/events.md",
      "  MINIO_VOLUMES, MINIO_ADDRESS, MINIO_CONSOLE_ADDRESS, MINIO_BROWSER",
      "MINIO_CONFIG_ENV_FILE names a file with more of them."
    })
public final class MinioServerCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(MinioServerCommand.class);

  private final MachineServer server;
  private final Map<String, String> environment;

  @Parameters(
      paramLabel = "DIR",
      description = "A directory for each disk, or a range such as d{1...4}.")
  private List<Path> directories = List.of();

  @Option(
      names = "--address",
      paramLabel = "[HOST]:PORT",
      description = "Where clients connect; default: :9000.")
  private @Nullable String address;

  @Option(
      names = "--console-address",
      paramLabel = "[HOST]:PORT",
      description = "Where browsers connect; default: the next port, if free.")
  private @Nullable String console;

  @Option(
      names = "--storage-port",
      paramLabel = "PORT",
      description =
          "The first of four ports for storage servers and metrics; default: 6200, if free.")
  private @Nullable Integer storage;

  @Mixin private StartOptions start = new StartOptions();
  @Mixin private VerboseOption verbose = new VerboseOption();

  @Mixin private MinioOptions others = new MinioOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  public MinioServerCommand(MachineServer server, Map<String, String> environment) {
    this.server = server;
    this.environment = environment;
  }

  @Override
  public Integer call() {
    Logging.toStandardOutput();
    Map<String, String> ofFile = MinioEnvFile.read(environment);
    var variables = new MinioVariables(MinioEnvFile.over(environment, ofFile));
    MachineServer translated = server.with(variables.translated(), variables.console());
    translated.checkVariables();
    others.check(variables.namesCertificate());
    MinioAddresses addresses = addresses(variables);
    try (var free = new FreePorts(addresses.console().isEmpty(), storage == null)) {
      List<Path> disks = disks(variables, new MinioVariables(ofFile));
      Home home = start.open(disks, addresses::applyTo, free::applyTo, BucketFolders.in(disks));
      home.edit(ConfigRole.PROXY_SERVER, variables::applyTo);
      home.edit(ConfigRole.CLUSTER, variables.webhooks()::applyTo);
      MinioOptions.given(spec.commandLine().getParseResult())
          .forEach(option -> LOG.warn("the option {} has no effect", option));
      if (variables.value(Setting.SECRET_KEY).equals(Optional.of("minioadmin"))) {
        LOG.warn(
            "the root password is MinIO's default, which everybody knows: whoever reaches this port has all rights, also a web page in your browser. Set another MINIO_ROOT_PASSWORD");
      }
      translated.and(new LateFolders(disks)).run(home, verbose, spec.commandLine().getOut());
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private List<Path> disks(MinioVariables all, MinioVariables ofFile) throws IOException {
    List<Path> named = volumes(all);
    if (named.isEmpty() && directories.isEmpty()) {
      throw new UserMistake("name a directory for the data: martlet server /data");
    }
    // MinIO would use those of the file, and earlier releases have used the others.
    List<Path> others =
        directories.isEmpty() ? volumes(new MinioVariables(environment)) : directories;
    if (!volumes(ofFile).isEmpty() && !others.isEmpty() && !others.equals(volumes(ofFile))) {
      throw new UserMistake(
          "the file of %s names the directories %s, but the command or a variable names %s: leave out those without your data"
              .formatted(MinioEnvFile.VARIABLE, volumes(ofFile), others));
    }
    return DiskPatterns.expand(directories.isEmpty() ? named : directories);
  }

  private static List<Path> volumes(MinioVariables variables) {
    return variables.items(Setting.VOLUMES).stream().map(Path::of).toList();
  }

  private MinioAddresses addresses(MinioVariables variables) {
    return new MinioAddresses(
        Optional.ofNullable(address).or(() -> variables.address(Setting.ADDRESS, Setting.PORT)),
        Optional.ofNullable(console)
            .or(() -> variables.address(Setting.CONSOLE_ADDRESS, Setting.CONSOLE_PORT))
            .filter(given -> !given.equals(":0")),
        Optional.ofNullable(storage));
  }
}
