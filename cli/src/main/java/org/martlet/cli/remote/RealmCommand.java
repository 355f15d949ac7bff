package org.martlet.cli.remote;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.cli.options.CommandGroup;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.GivenFile;
import org.martlet.cli.user.UserApi;
import org.martlet.common.model.ByteSize;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.remote.RealmRequests;
import org.martlet.remote.sync.Realm;
import org.martlet.storageservice.sync.Realms.RealmInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet realm`.
@Command(
    name = "realm",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Name the clusters for Swift's container sync.",
    subcommands = {RealmCommand.Add.class, RealmCommand.ListAll.class, RealmCommand.Remove.class})
public final class RealmCommand extends CommandGroup {

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = {
        "Add a realm for container sync, like a section of Swift's container-sync-realms.conf.",
        "Add it on each of its clusters, with the same name and key."
      },
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Add extends RemoteSubcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The realm.")
    private String name = "";

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "CLUSTER=URL",
        description = "Such as east=https://swift.example.org/v1.")
    private List<String> clusters = new ArrayList<>();

    @Option(
        names = "--secret-file",
        paramLabel = "FILE",
        description =
            "Required: a file with the realm's key; - for standard input. A key in a second line is accepted, too.")
    private String keyFile = "";

    private String keyText() {
      if (keyFile.isEmpty()) {
        throw new UserMistake("give the realm's key with --secret-file FILE");
      }
      return GivenFile.text(keyFile, "--secret-file");
    }

    @Option(
        names = "--current",
        paramLabel = "CLUSTER",
        description = "The cluster of the realm that /info marks as the local one.")
    private Optional<String> current = Optional.empty();

    @Option(
        names = "--account",
        paramLabel = "ACCOUNT",
        description = "An account that may send and receive; repeat it for more. Default: all.")
    private List<String> accounts = new ArrayList<>();

    @Option(
        names = "--remote-ca",
        paramLabel = "FILE",
        description =
            "The CAs that signed the clusters' certificates, in PEM format. Default: the public CAs.")
    private Optional<String> caFile = Optional.empty();

    @Option(names = "--allow-http", description = "Send and receive without TLS, too.")
    private boolean allowHttp;

    @Option(
        names = "--max-file-size",
        paramLabel = "SIZE",
        description = "Send larger objects as segments. Default: 5 GiB.")
    private Optional<String> maxFileSize = Optional.empty();

    @Option(
        names = "--replace",
        description = "Replace the realm of this name, for example to change its key.")
    private boolean replace;

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      out.println(
          api.call(RealmRequests.ADD, new RealmRequests.Adding(name, replace), realm()).name()
              + " is added");
    }

    private Realm realm() {
      List<String> keys = keyText().strip().lines().map(String::strip).toList();
      if (keys.isEmpty() || keys.size() > 2) {
        throw new UserMistake("--secret-file must have one or two keys, each in a line");
      }
      Map<String, String> urls = new HashMap<>();
      for (String cluster : clusters) {
        String[] pair = cluster.split("=", 2);
        if (pair.length < 2 || urls.put(pair[0], pair[1]) != null) {
          throw new UserMistake("give each cluster once, as in east=https://swift.example.org/v1");
        }
      }
      try {
        Realm.checkedName(name);
        return new Realm(
                keys.getFirst(),
                keys.stream().skip(1).findFirst(),
                urls,
                current,
                caFile.map(file -> GivenFile.text(file, "--remote-ca " + file)),
                allowHttp,
                accounts,
                maxFileSize.map(size -> ByteSize.parse(size).bytes()))
            .checked(UnaryOperator.identity());
      } catch (IllegalArgumentException e) {
        throw new UserMistake(String.valueOf(e.getMessage()), e);
      }
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the realms' clusters, without the keys.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class ListAll extends RemoteSubcommand {
    @Option(names = "--json", description = "Print one JSON object per line, one for each realm.")
    private boolean json;

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      JsonNode sent = api.callAsSent(RealmRequests.LIST, None.NONE, None.NONE);
      if (json) {
        sent.path("realms").forEach(out::println);
        return;
      }
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("realm", "cluster", "url", "accounts"));
      for (RealmInfo realm : api.read(sent, RealmRequests.RealmList.class).realms()) {
        String accounts = realm.accounts().isEmpty() ? "all" : String.join(", ", realm.accounts());
        realm
            .clusters()
            .forEach((cluster, url) -> rows.add(List.of(realm.name(), cluster, url, accounts)));
        if (!realm.usable()) {
          rows.add(List.of(realm.name(), "-", "cannot be unsealed: replace it", "-"));
        }
      }
      out.print(rows.size() == 1 ? "No realms.\n" : new Sheet().table(rows).toString());
    }
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = "Remove a realm. The cluster no longer sends or receives objects through it.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Remove extends RemoteSubcommand {
    @Parameters(paramLabel = "NAME", description = "The realm.")
    private String name = "";

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      api.call(RealmRequests.REMOVE, new RealmRequests.Named(name));
      out.println(Realm.normal(name) + " is removed");
    }
  }
}
