package org.martlet.launcher.serve;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/// MinIO's options that Martlet does not obey. Most change nothing for clients.
final class MinioOptions {
  @Option(
      names = {"--certs-dir", "-S"},
      hidden = true)
  private @Nullable Path certificates;

  @Option(
      names = {"--config-dir", "-C"},
      hidden = true)
  private Path settings = Path.of(System.getProperty("user.home", ""), ".minio");

  @SuppressWarnings("UnusedVariable") // the parser's result has them
  @Option(
      names = {"--quiet", "--json", "--anonymous", "--compat", "--no-compat", "--log-compress"},
      hidden = true)
  private boolean[] switches = {};

  @SuppressWarnings("UnusedVariable")
  @Option(
      names = {
        "--conn-user-timeout",
        "--crossdomain-xml",
        "--dns-cache-ttl",
        "--idle-timeout",
        "--listeners",
        "--log-dir",
        "--log-prefix",
        "--log-size",
        "--max-idle-conns-per-host",
        "--memlimit",
        "--read-header-timeout",
        "--recv-buf-size",
        "--send-buf-size",
        "--shutdown-timeout"
      },
      hidden = true)
  private List<String> tuning = List.of();

  @Option(
      names = {"--ftp", "--sftp"},
      hidden = true)
  private List<String> protocols = List.of();

  @Option(names = "--config", hidden = true)
  private @Nullable String file;

  @Option(names = "--interface", hidden = true)
  private @Nullable String device;

  /// @param namesCertificate whether Martlet's own variables do
  /// @throws UserMistake for those without which clients would not get what they expect
  void check(boolean namesCertificate) {
    if (!protocols.isEmpty()) {
      throw new UserMistake("Martlet has no FTP or SFTP: leave out --ftp and --sftp");
    }
    if (file != null) {
      throw new UserMistake(
          "Martlet does not read the file of --config: put its settings into options and variables");
    }
    if (device != null) {
      throw new UserMistake("Martlet has no --interface: name an address with --address");
    }
    // MinIO would use HTTPS, so plain HTTP must not take its place unnoticed.
    Path directory = certificates == null ? settings.resolve("certs") : certificates;
    Path found = directory.resolve("public.crt");
    if (Files.exists(found) && !namesCertificate) {
      throw new UserMistake(
          "Martlet does not look for certificates. For HTTPS, set %s=%s and MARTLET_PROXY_SERVER__TLS__KEY=%s"
              .formatted(MinioVariables.CERTIFICATE, found, directory.resolve("private.key")));
    }
  }

  /// The names of those on a command line, without values.
  static List<String> given(ParseResult line) {
    List<String> hidden =
        line.matchedOptions().stream()
            .filter(OptionSpec::hidden)
            .flatMap(option -> Stream.of(option.names()))
            .toList();
    return line.expandedArgs().stream()
        .map(word -> word.split("=", 2)[0])
        .filter(hidden::contains)
        .distinct()
        .toList();
  }
}
