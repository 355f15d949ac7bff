package org.martlet.cli.remote;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.options.CommandGroup;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.remote.RemoteRequests;
import org.martlet.remote.Source;
import org.martlet.storageservice.remote.Remotes.RemoteCheck;
import org.martlet.storageservice.remote.Remotes.RemoteInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet remote`.
@Command(
    name = "remote",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Name other S3 and Swift stores, to import from them or replicate to them.",
    subcommands = {
      RemoteAddCommand.class,
      RemoteCommand.ListAll.class,
      RemoteCommand.Check.class,
      GrantCommand.Allow.class,
      GrantCommand.Disallow.class,
      RemoteCommand.Remove.class
    })
public final class RemoteCommand extends CommandGroup {

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the remotes, without their secrets.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class ListAll extends RemoteSubcommand {
    @Option(names = "--json", description = "Print one JSON object per line, one for each remote.")
    private boolean json;

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("name", "kind", "endpoint", "region", "login"));
      List<List<String>> grants = new ArrayList<>();
      grants.add(List.of("remote", "allows account", "bucket there"));
      for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
        JsonNode sent =
            api.callAsSent(
                RemoteRequests.LIST, new Paging(next.get(), Optional.empty()), None.NONE);
        RemoteRequests.RemotePage page = api.read(sent, RemoteRequests.RemotePage.class);
        if (json) {
          sent.path("remotes").forEach(out::println);
        }
        page.remotes()
            .forEach(
                remote ->
                    rows.add(
                        List.of(
                            remote.name(),
                            kind(remote),
                            remote.endpoint().orElse("-"),
                            remote.region().orElse("-"),
                            remote.login().orElse("cannot be unsealed: replace it"))));
        for (RemoteInfo remote : page.remotes()) {
          remote
              .grants()
              .forEach(
                  grant -> grants.add(List.of(remote.name(), grant.account(), grant.bucket())));
        }
        next = page.next();
      }
      if (!json) {
        out.print(rows.size() == 1 ? "No remotes.\n" : new Sheet().table(rows).toString());
        out.print(grants.size() == 1 ? "" : "\n" + new Sheet().table(grants));
      }
    }
  }

  @Command(
      name = "check",
      mixinStandardHelpOptions = true,
      description = "Log in at a remote, and count its buckets.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Check extends RemoteSubcommand {
    @Parameters(paramLabel = "NAME", description = "The remote.")
    private String name = "";

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      JsonNode sent =
          api.callAsSent(RemoteRequests.CHECK, new RemoteRequests.Named(name), None.NONE);
      out.println(json ? sent.toString() : line(api.read(sent, RemoteCheck.class), "works"));
    }
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Forget a remote that no import or mirror needs. The store itself is not touched.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Remove extends RemoteSubcommand {
    @Parameters(paramLabel = "NAME", description = "The remote.")
    private String name = "";

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      api.call(RemoteRequests.REMOVE, new RemoteRequests.Named(name));
      out.println(name + " is removed");
    }
  }

  static String line(RemoteCheck check, String state) {
    RemoteInfo remote = check.remote();
    return Sheet.shown(
        "%s %s: %s at %s%s, %s%d bucket%s"
            .formatted(
                remote.name(),
                state,
                kind(remote),
                remote.endpoint().orElse("-"),
                remote.region().map(", region "::concat).orElse(""),
                check.buckets() < Source.MAX_PAGE ? "" : "at least ",
                check.buckets(),
                check.buckets() == 1 ? "" : "s"));
  }

  private static String kind(RemoteInfo remote) {
    return remote
        .kind()
        .map(
            kind ->
                switch (kind) {
                  case S3 -> "S3";
                  case MINIO -> "MinIO";
                  case MARTLET -> "Martlet";
                  case SEAWEEDFS -> "SeaweedFS";
                  case SWIFT -> "Swift";
                })
        .orElse("-");
  }
}
