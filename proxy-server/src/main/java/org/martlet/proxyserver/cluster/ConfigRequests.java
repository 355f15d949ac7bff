package org.martlet.proxyserver.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.RequestAudit;

/// The settings that the machines of a cluster share.
public record ConfigRequests(ClusterFacts cluster) {
  public static final Operation<Choice, None, SettingsOverview> GET =
      Operation.read(
              "getSettings",
              "GET /cluster/settings",
              Right.OPERATOR,
              "What martlet config list prints, or get for a key: the values on all machines, and where they come from. Secrets are hidden.")
          .with(Choice.class)
          .returns(SettingsOverview.class);

  public static final Operation<None, SettingsChange, SettingsOverview> CHANGE =
      Operation.change(
              "changeSettings",
              "POST /cluster/settings",
              Right.OPERATOR,
              "config:Change",
              "Sets and removes settings of the whole cluster, after the machines have checked them. Keys that name files, or say where secrets or the audit log go, are refused.")
          .takes(SettingsChange.class)
          .returns(SettingsOverview.class);

  /// @param key or a table
  /// @param all whether keys with their defaults are wanted, too
  public record Choice(Optional<String> key, @OrEmpty boolean all) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        GET.to(
            call ->
                ControlErrors.asked(
                    () -> cluster.settings(call.parameters().key, call.parameters().all))),
        CHANGE.to(this::change));
  }

  private SettingsOverview change(AdminCall<None, SettingsChange> call) throws IOException {
    RequestAudit entry = call.changes("");
    SettingsChange change = call.body();
    return ControlErrors.audited(
        entry,
        () -> {
          entry
              .detail("set", String.join(", ", change.names()))
              .detail("unset", change.replace() ? "all others" : String.join(", ", change.unset()));
          return cluster.change(change);
        });
  }
}
