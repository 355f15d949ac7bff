package org.martlet.control.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.config.SettingKey;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.settings.MachineSettings;
import org.martlet.control.settings.SealedSettings;
import org.martlet.control.settings.SettingScope;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.control.settings.SettingsPage;
import org.martlet.control.settings.SettingsReport;
import org.martlet.control.settings.SettingsReport.Source;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.databind.JsonNode;

/// Reads and changes the settings of a cluster, for `martlet config` and the admin API.
///
/// - Errors: an [IllegalArgumentException] for a wrong key or value; a [UserMistake] if the cluster
///   cannot do it now. Nothing is changed then.
/// - Threads: any; blocks.
public final class SharedSettings {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int MAX_BYTES = 4 << 20;

  private final Cluster cluster;
  private final NodeClient client;

  public SharedSettings(Cluster cluster, NodeClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /// @param name of a key or a table; empty for all keys that the cluster or a machine sets, but
  ///     for addresses, disks and the like
  /// @param all whether those are wanted, too, and keys that have their defaults
  public SettingsOverview get(Optional<String> name, boolean all) {
    MachineSettings machines = ask(layout());
    Predicate<SettingKey> wanted = key -> all;
    if (name.isPresent()) {
      List<SettingKey> named = machines.named(name.get());
      wanted = key -> named.stream().anyMatch(one -> one.sets(key) || key.covers(one));
    } else if (!all) {
      Set<SettingKey> set =
          machines.keys(one -> one.source() != Source.DEFAULT || one.needsRestart());
      wanted = key -> set.contains(key) && !SettingScope.isOfMachine(key);
    }
    return overview(machines, wanted);
  }

  /// Every machine that answers checks the new settings before they are stored.
  ///
  /// @return the keys that it names or has changed, as the machines have them afterwards
  public SettingsOverview change(SettingsChange change) {
    return change(change, key -> false);
  }

  /// The same for somebody who does not have the cluster's secrets, and must not get them.
  public SettingsOverview changeByLogIn(SettingsChange change) {
    if (!change.namingFiles().isEmpty()) {
      throw noLogIn(change.namingFiles().getFirst() + " names a file of the servers");
    }
    return change(change, SettingScope::isGuarded);
  }

  private static IllegalArgumentException noLogIn(String why) {
    return new IllegalArgumentException(
        why + ", so no log-in may change it: run martlet config on a machine of the cluster");
  }

  private SettingsOverview change(SettingsChange change, Predicate<SettingKey> isGuarded) {
    MachineSettings before = ask(layout());
    Map<SettingKey, JsonNode> values = new TreeMap<>();
    change.values().forEach((name, value) -> values.put(shareable(before, name), value));
    List<SettingKey> gone =
        change.unset().stream().flatMap(name -> before.named(name).stream()).toList();
    Set<SettingKey> touched = new TreeSet<>(values.keySet());
    touched.addAll(gone);
    if (change.replace()) {
      touched.addAll(before.keys(one -> one.source() == Source.CLUSTER || one.overrides()));
    } else if (touched.isEmpty()) {
      throw new IllegalArgumentException("no setting is named");
    }
    Layout stored;
    try {
      stored =
          LoneMachine.store(cluster, client)
              .change(now -> changed(now, change.replace(), gone, values, isGuarded));
    } catch (UserMistake e) {
      throw e.getCause() instanceof IllegalArgumentException wrong ? wrong : e;
    }
    return overview(
        ask(stored), key -> touched.stream().anyMatch(one -> one.sets(key) || key.equals(one)));
  }

  /// Stores the settings under the present sealing key.
  public void sealAgain() {
    SealingKeys keys = cluster.sealingKeys();
    LoneMachine.store(cluster, client)
        .change(
            now ->
                now.withSettings(
                    SealedSettings.seal(SealedSettings.open(now.settings(), keys), keys)));
  }

  private Layout changed(
      Layout layout,
      boolean replace,
      List<SettingKey> gone,
      Map<SettingKey, JsonNode> values,
      Predicate<SettingKey> isGuarded) {
    ClusterValues next =
        replace
            ? ClusterValues.NONE
            : SealedSettings.open(layout.settings(), cluster.sealingKeys());
    for (SettingKey key : gone) {
      next = next.without(key);
    }
    for (Map.Entry<SettingKey, JsonNode> one : values.entrySet()) {
      next = next.with(one.getKey(), one.getValue());
    }
    for (SettingKey key : next.differences(readable(layout))) {
      if (isGuarded.test(key)) {
        throw noLogIn(key.path() + " decides where secrets or the audit log go");
      }
    }
    String blob = SealedSettings.seal(next, cluster.sealingKeys());
    check(layout, blob);
    return layout.withSettings(blob);
  }

  /// Settings whose key is lost can still be replaced.
  private ClusterValues readable(Layout layout) {
    try {
      return SealedSettings.open(layout.settings(), cluster.sealingKeys());
    } catch (IllegalArgumentException e) {
      return ClusterValues.NONE;
    }
  }

  private static SettingKey shareable(MachineSettings machines, String name) {
    List<SettingKey> named = machines.named(name);
    List<SettingKey> keys = named.stream().filter(key -> !SettingScope.isOfMachine(key)).toList();
    if (keys.isEmpty()) {
      throw new IllegalArgumentException(
          "%s belongs to each machine: set it in etc/%s of its home, or in a variable"
              .formatted(name, named.getFirst().role().fileName()));
    }
    if (keys.size() > 1) {
      throw new IllegalArgumentException(
          "several files have %s: write one of %s".formatted(name, Joiner.on(", ").join(keys)));
    }
    return keys.getFirst();
  }

  private void check(Layout layout, String blob) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    for (Endpoint server : servers(layout)) {
      calls.put(
          server,
          client.send(server, "POST", SettingsPage.PATH, new Headers(), blob.getBytes(UTF_8)));
    }
    Map<Endpoint, NodeClient.Reply> replies = new LinkedHashMap<>();
    calls.forEach(
        (server, call) -> replies.put(server, NodeClient.reply(call, deadline, MAX_BYTES)));
    replies.values().removeIf(reply -> reply.fault() != null);
    if (replies.isEmpty()) {
      throw new UserMistake("no machine has checked the settings, so nothing was changed");
    }
    replies.forEach(
        (server, reply) ->
            Json.read(reply.body(), SettingsPage.Verdict.class)
                .refusal()
                .ifPresent(
                    why -> {
                      throw new IllegalArgumentException(
                          "nothing was changed, because %s could not run with this:\n%s"
                              .formatted(server, why));
                    }));
  }

  private Layout layout() {
    return cluster
        .layout()
        .orElseThrow(
            () ->
                new UserMistake(
                    "only machines of martlet serve and martlet cluster share their settings:"
                        + " edit the files beside "
                        + DirectoryLink.resolvedIn(cluster.file().toString())));
  }

  private static List<Endpoint> servers(Layout layout) {
    return layout.living().stream().map(Member::endpoint).toList();
  }

  private MachineSettings ask(Layout layout) {
    Map<String, SettingsReport> reports = new LinkedHashMap<>();
    Reports.of(
            client,
            servers(layout),
            SettingsPage.PATH,
            json -> Json.read(json, SettingsReport.class))
        .forEach((server, told) -> told.ifPresent(one -> reports.put(server.toString(), one)));
    if (reports.isEmpty()) {
      throw new UserMistake(
          "no machine tells its settings. They must run, with martlet serve: see martlet status");
    }
    return new MachineSettings(reports);
  }

  private SettingsOverview overview(MachineSettings machines, Predicate<SettingKey> wanted) {
    return new SettingsOverview(
        machines.rows(wanted),
        machines.refusals(),
        servers(layout()).stream()
            .map(Endpoint::toString)
            .filter(server -> !machines.reports().containsKey(server))
            .toList());
  }
}
