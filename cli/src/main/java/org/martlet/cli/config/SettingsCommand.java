package org.martlet.cli.config;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.martlet.cli.status.ApiSource;
import org.martlet.cli.user.NamedLogin;
import org.martlet.common.json.Json;
import org.martlet.control.change.SharedSettings;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.cluster.ConfigRequests;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// What the subcommands of `martlet config` share: they work with the cluster's files, or with a
/// log-in, and print settings.
abstract class SettingsCommand implements Callable<Integer> {
  private static final Duration ANSWER = Duration.ofSeconds(30);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private NamedLogin login = new NamedLogin();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  abstract SettingsOverview run();

  final SettingsOverview get(Optional<String> key, boolean all) {
    return either(
        settings -> settings.get(key, all),
        api -> api.get(ConfigRequests.GET, new ConfigRequests.Choice(key, all)));
  }

  final SettingsOverview change(SettingsChange change) {
    return either(
        settings -> settings.change(change),
        api -> api.call(ConfigRequests.CHANGE, None.NONE, change));
  }

  private SettingsOverview either(
      Function<SharedSettings, SettingsOverview> direct,
      Function<ApiSource, SettingsOverview> byLogin) {
    Optional<Cluster> local = login.localCluster().map(ServerFiles::cluster);
    if (local.isEmpty()) {
      try (ApiSource api = new ApiSource(login)) {
        return byLogin.apply(api);
      }
    }
    try (NodeClient client = new NodeClient(local.get(), ANSWER)) {
      return direct.apply(new SharedSettings(local.get(), client));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public final Integer call() {
    Logging.quiet();
    SettingsOverview overview = run();
    PrintWriter out = spec.commandLine().getOut();
    out.println(json ? Json.indented(overview) : SettingsSheet.of(overview));
    out.flush();
    return overview.refusals().isEmpty() ? 0 : 1;
  }
}
