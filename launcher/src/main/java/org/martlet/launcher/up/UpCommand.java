package org.martlet.launcher.up;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.SchemeOption;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.log.Logging;
import org.martlet.launcher.serve.StrayVariables;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// `martlet up`.
@Command(
    name = "up",
    description = {
      "Start a cluster in this process: a proxy and storage devices on this machine.",
      "It keeps data, rings and configuration in one directory; the next 'up' uses them again."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class UpCommand implements Callable<Integer> {
  private static final int MAX_DEVICES = 64;
  private static final int USUAL_REPLICAS = 3;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "martlet-data",
      description = "The cluster's directory; default: ${DEFAULT-VALUE}.")
  private Path data = Path.of("martlet-data");

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "8080",
      description = "The port for clients, 0 for any free one; default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description = {
        "The address for clients; default: ${DEFAULT-VALUE}, this machine only.",
        "Other addresses are refused while users have the sample passwords. To serve other computers, use martlet serve."
      })
  private String address = "127.0.0.1";

  @Option(
      names = "--devices",
      paramLabel = "N",
      defaultValue = "4",
      description = "Storage devices of a new cluster; default: ${DEFAULT-VALUE}.")
  private int devices;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Replicas of each object in a new cluster; default: 3, or one on each device.")
  private @Nullable Integer wantedReplicas;

  @Option(
      names = "--erasure",
      paramLabel = "K+M",
      converter = SchemeOption.class,
      description = {
        "Erasure coding in a new cluster, such as 4+2: K data and M parity fragments.",
        "The cluster gets at least K+M devices, and also a replicated storage policy."
      })
  private @Nullable Scheme erasure;

  @Option(
      names = "--tls",
      description = {
        "Clients connect over HTTPS. The command makes a certificate and prints the file that they"
            + " must trust.",
        "To use your own certificate, set it under [tls] in DIR/etc/proxy-server.toml."
      })
  private boolean tls;

  @Option(
      names = "--stop-when-ready",
      hidden = true,
      description = "Stop as soon as the cluster serves.")
  private boolean stopWhenReady;

  @Option(
      names = "--train",
      hidden = true,
      description = "Serve a load of its own for some seconds, then stop: for the JVM's cache.")
  private boolean train;

  @Override
  public Integer call() {
    check(port >= 0 && port <= 65_535, "--port is not in 0..65535: " + port);
    check(devices >= 1 && devices <= MAX_DEVICES, "--devices is not in 1.." + MAX_DEVICES);
    ParseResult given = spec.commandLine().getParseResult();
    int fragments = erasure == null ? 1 : erasure.fragments();
    int least = erasure == null ? 1 : erasure.parity() + 1;
    if (!given.hasMatchedOption("--devices")) {
      devices = Math.max(devices, fragments);
    }
    check(
        devices >= fragments,
        "--erasure %s needs --devices %d or more: one for each fragment"
            .formatted(erasure, fragments));
    int replicas =
        wantedReplicas == null ? Math.clamp(USUAL_REPLICAS, least, devices) : wantedReplicas;
    check(replicas >= 1 && replicas <= devices, "--replicas is not in 1.." + devices);
    check(
        replicas >= least,
        "--erasure %s needs --replicas %d or more, so that records last as long as their bodies"
            .formatted(erasure, least));
    List<String> chosen =
        Stream.of("--devices", "--replicas").filter(given::hasMatchedOption).toList();
    Logging.quiet();
    List<String> unread = StrayVariables.ofFirstUser(System.getenv());
    if (!unread.isEmpty()) {
      spec.commandLine()
          .getErr()
          .printf(
              "warning: up has sample users, and does not read %s. For a key of your own: martlet serve DIR%n",
              String.join(", ", unread))
          .flush();
    }
    new EmbeddedCluster(
            new UpOptions(
                data,
                address,
                port,
                devices,
                replicas,
                Optional.ofNullable(erasure),
                tls,
                chosen,
                stopWhenReady,
                train),
            spec.commandLine().getOut())
        .run();
    return 0;
  }

  private void check(boolean good, String message) {
    if (!good) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
