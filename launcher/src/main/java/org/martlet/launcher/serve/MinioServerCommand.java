package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Files;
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
import picocli.CommandLine.Model.OptionSpec;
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
      "  MINIO_VOLUMES, MINIO_ADDRESS, MINIO_CONSOLE_ADDRESS"
    })
public final class MinioServerCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(MinioServerCommand.class);

  private final MachineServer server;
  private final MinioVariables variables;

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
      description = "Where browsers connect; default: the next port.")
  private @Nullable String console;

  @Option(
      names = "--storage-port",
      paramLabel = "PORT",
      description = "The first of four ports for storage servers and metrics; default: 6200.")
  private @Nullable Integer storage;

  @Option(
      names = {"--certs-dir", "-S"},
      hidden = true)
  private Path certificates = Path.of(System.getProperty("user.home", ""), ".minio", "certs");

  @Mixin private StartOptions start = new StartOptions();
  @Mixin private VerboseOption verbose = new VerboseOption();

  @SuppressWarnings("UnusedVariable") // the parser's result has them
  @Mixin
  private Ignored ignored = new Ignored();

  @Spec private CommandSpec spec = CommandSpec.create();

  /// Options of MinIO that change nothing for its clients.
  static final class Ignored {
    @Option(names = "--quiet", hidden = true)
    boolean quiet;

    @Option(names = "--json", hidden = true)
    boolean json;

    @Option(names = "--anonymous", hidden = true)
    boolean anonymous;

    @Option(names = "--compat", hidden = true)
    boolean compat;
  }

  public MinioServerCommand(MachineServer server, Map<String, String> environment) {
    this.server = server;
    this.variables = new MinioVariables(environment);
  }

  @Override
  public Integer call() {
    Logging.toStandardOutput();
    try {
      MachineServer translated = server.with(variables.translated());
      translated.checkVariables();
      refuseCertificate();
      List<Path> disks = disks();
      Home home = start.open(disks, addresses()::applyTo, BucketFolders.in(disks));
      home.edit(ConfigRole.PROXY_SERVER, variables::applyTo);
      home.edit(ConfigRole.CLUSTER, variables.webhooks()::applyTo);
      spec.commandLine().getParseResult().matchedOptions().stream()
          .filter(OptionSpec::hidden)
          .forEach(option -> LOG.warn("the option {} has no effect", option.longestName()));
      if (variables.value(Setting.SECRET_KEY).equals(Optional.of("minioadmin"))) {
        LOG.warn(
            "the root password is MinIO's default, which everybody knows: whoever reaches this port has all rights, also a web page in your browser. Set another MINIO_ROOT_PASSWORD");
      }
      translated.run(home, verbose, spec.commandLine().getOut());
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private List<Path> disks() throws IOException {
    List<Path> given =
        directories.isEmpty()
            ? variables.items(Setting.VOLUMES).stream().map(Path::of).toList()
            : directories;
    if (given.isEmpty()) {
      throw new UserMistake("name a directory for the data: martlet server /data");
    }
    return DiskPatterns.expand(given);
  }

  private MinioAddresses addresses() {
    return new MinioAddresses(
        Optional.ofNullable(address).or(() -> variables.address(Setting.ADDRESS, Setting.PORT)),
        Optional.ofNullable(console)
            .or(() -> variables.address(Setting.CONSOLE_ADDRESS, Setting.CONSOLE_PORT)),
        Optional.ofNullable(storage));
  }

  /// MinIO would use HTTPS, so plain HTTP must not take its place unnoticed.
  private void refuseCertificate() {
    Path found = certificates.resolve("public.crt");
    if (Files.exists(found) && !variables.namesCertificate()) {
      throw new UserMistake(
          "Martlet does not look for certificates. For HTTPS, set %s=%s and MARTLET_PROXY_SERVER__TLS__KEY=%s"
              .formatted(MinioVariables.CERTIFICATE, found, certificates.resolve("private.key")));
    }
  }
}
