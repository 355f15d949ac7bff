package org.martlet.cli.remote;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.GivenFile;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.remote.RemoteRequests;
import org.martlet.remote.RemoteAccess;
import org.martlet.storageservice.remote.Remotes.RemoteCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet remote add`.
@Command(
    name = "add",
    mixinStandardHelpOptions = true,
    description = {
      "Test the connection to another store, and save it as a remote. Imports only read from it; bucket replication writes to it.",
      "--auth, --as and --ca are about this cluster, as in other commands."
    },
    footer = {"", ApiCommand.EXIT_CODES})
final class RemoteAddCommand extends RemoteSubcommand {
  private static final String DEFAULT_DOMAIN = "Default";

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The name by which other commands refer to the remote.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "URL",
      description = "The URL of the store's S3 API, of its Swift proxy, or of Keystone.")
  private String url = "";

  @Option(
      names = "--access-key",
      paramLabel = "KEY",
      description = "The access key, for an S3 store.")
  private Optional<String> accessKey = Optional.empty();

  @Option(
      names = "--swift-user",
      paramLabel = "USER",
      description = "ACCOUNT:USER for TempAuth; with --project, a user of Keystone.")
  private Optional<String> user = Optional.empty();

  @Option(names = "--project", paramLabel = "NAME", description = "The project in Keystone.")
  private Optional<String> project = Optional.empty();

  @Option(
      names = "--project-domain",
      paramLabel = "NAME",
      description = "The project's domain, if it is not Default.")
  private Optional<String> projectDomain = Optional.empty();

  @Option(
      names = "--user-domain",
      paramLabel = "NAME",
      description = "The user's domain, if it is not Default.")
  private Optional<String> userDomain = Optional.empty();

  @Option(
      names = "--application-credential",
      paramLabel = "ID",
      description = "For Keystone, in place of a user.")
  private Optional<String> application = Optional.empty();

  @Option(
      names = "--secret-file",
      required = true,
      paramLabel = "FILE",
      description = "A file with the secret or password, in one line; - for standard input.")
  private String secretFile = "";

  @Option(
      names = "--session-token-file",
      paramLabel = "FILE",
      description = "A file with the session token of a temporary key of S3; - for standard input.")
  private Optional<String> tokenFile = Optional.empty();

  @Option(
      names = "--bucket",
      paramLabel = "NAME",
      description =
          "A bucket of the store, if the S3 key may not list the buckets; can be repeated.")
  private List<String> buckets = new ArrayList<>();

  @Option(
      names = "--virtual-hosts",
      description = "Put the bucket into the host name, as some S3 stores demand.")
  private boolean virtualHosts;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description =
          "The S3 region, if the store does not report it; or one of several regions in Keystone's catalog.")
  private Optional<String> region = Optional.empty();

  @Option(
      names = "--storage-url",
      paramLabel = "URL",
      description = "Swift's account, in place of the URL that the log-in names.")
  private Optional<String> storageUrl = Optional.empty();

  @Option(
      names = "--remote-ca",
      paramLabel = "FILE",
      description =
          "The CA that signed the store's certificate, in PEM format. Default: the public CAs.")
  private Optional<String> caFile = Optional.empty();

  @Option(
      names = "--replace",
      description = "Replace the remote of this name, for example to change its secret.")
  private boolean replace;

  @Option(
      names = "--moved",
      description =
          "Like --replace, for the same store at a new URL. Imports and replication rules continue at the new URL.")
  private boolean moved;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    JsonNode sent =
        api.callAsSent(
            RemoteRequests.ADD, new RemoteRequests.Adding(name, replace, moved), access());
    out.println(
        json ? sent.toString() : RemoteCommand.line(api.read(sent, RemoteCheck.class), "is added"));
  }

  private RemoteAccess access() {
    if (accessKey.isEmpty() && user.isEmpty() && application.isEmpty()) {
      throw new UserMistake(
          "who logs in there? Give --access-key, --swift-user or --application-credential");
    }
    if (project.isEmpty() && (projectDomain.isPresent() || userDomain.isPresent())) {
      throw new UserMistake("--project-domain and --user-domain need --project");
    }
    RemoteAccess access =
        new RemoteAccess(
            url,
            accessKey,
            user,
            project.map(
                given ->
                    new RemoteAccess.Project(
                        given,
                        projectDomain.orElse(DEFAULT_DOMAIN),
                        userDomain.orElse(DEFAULT_DOMAIN))),
            application,
            GivenFile.text(secretFile, "--secret-file").strip(),
            region,
            storageUrl,
            caFile.map(file -> GivenFile.text(file, "--remote-ca " + file)),
            tokenFile.map(file -> GivenFile.text(file, "--session-token-file").strip()),
            buckets,
            virtualHosts);
    try {
      access.check();
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
    return access;
  }
}
