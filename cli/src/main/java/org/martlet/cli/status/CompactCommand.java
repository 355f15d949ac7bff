package org.martlet.cli.status;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.status.Facts;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet encryption compact`: makes all devices rewrite their files, and waits for them.
@Command(
    name = "compact",
    mixinStandardHelpOptions = true,
    description = {
      "Remove the old plaintext of encrypted objects from the files of all devices.",
      "Each device rewrites its volumes and databases while it serves, and counts the records that"
          + " are still unencrypted. The devices go on if you interrupt this command."
    },
    footer = {
      "",
      "Exit code: 0 no device has unencrypted records; 1 some may have; 2 no node answers."
    })
public final class CompactCommand extends ClusterCommand {
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final int LOOKS_PER_LINE = 20;

  @Option(names = "--check", description = "Only show how far each device is; start nothing.")
  private boolean checkOnly;

  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    Map<StorageNodes.Question, String> devices = devices(nodes.cluster());
    Map<StorageNodes.Question, StorageNodes.Reply> replies =
        nodes.ask(checkOnly ? "GET" : "POST", devices.keySet().stream());
    for (int look = 1; !checkOnly && !running(replies).isEmpty(); look++) {
      if (look % LOOKS_PER_LINE == 0) {
        long left =
            replies.values().stream().mapToLong(reply -> Facts.of(reply).count("bytes_left")).sum();
        out.println("compacting, " + Words.size(left) + " of volumes left");
        out.flush();
      }
      Pause.of(LOOK);
      // A device that has missed the start would show an earlier result.
      replies.putAll(nodes.ask(running(replies).stream()));
    }
    replies.forEach(
        (device, reply) -> out.println(devices.get(device) + ": " + remains(reply).orElse("done")));
    if (replies.values().stream().allMatch(reply -> remains(reply).isEmpty())) {
      out.println("No device had unencrypted objects in its files when its compaction ended.");
      return WELL;
    }
    out.flush();
    err.println(
        "martlet: plaintext may remain. Wait until 'martlet encryption encrypt --all' is done and"
            + " replication has caught up, then run 'martlet encryption compact'.");
    return replies.values().stream().allMatch(reply -> reply.status() == 0) ? NO_ANSWER : UNWELL;
  }

  private static List<StorageNodes.Question> running(
      Map<StorageNodes.Question, StorageNodes.Reply> replies) {
    return replies.entrySet().stream()
        .filter(reply -> Facts.of(reply.getValue()).text("state").equals("running"))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Why a device may have plaintext; empty if it has none.
  private static Optional<String> remains(StorageNodes.Reply reply) {
    if (reply.fault() != null) {
      return Optional.of(reply.fault());
    }
    Facts facts = Facts.of(reply);
    return switch (facts.text("state")) {
      case "done" -> afterwards(facts.count("unencrypted"), facts.count("quarantined"));
      case "running" ->
          Optional.of("running, " + Words.size(facts.count("bytes_left")) + " of volumes left");
      case "failed" -> Optional.of("failed: " + Sheet.shown(facts.text("problem")));
      default -> Optional.of("not compacted since its server started");
    };
  }

  private static Optional<String> afterwards(long unencrypted, long quarantined) {
    return unencrypted + quarantined == 0
        ? Optional.empty()
        : Optional.of(
            "done; unencrypted records: %s, files in quarantine: %s"
                .formatted(Words.count(unencrypted), Words.count(quarantined)));
  }

  /// With their names for people.
  private static Map<StorageNodes.Question, String> devices(Cluster cluster) {
    Map<StorageNodes.Question, String> devices = new LinkedHashMap<>();
    cluster.objectServerRings().forEach(ring -> add(ring.current(), "objects", devices));
    add(cluster.containerRing().current(), "listings", devices);
    return devices;
  }

  private static void add(Ring ring, String kind, Map<StorageNodes.Question, String> to) {
    for (RingDevice device : ring.devices()) {
      Endpoint server = new Endpoint(device.ip(), device.port());
      to.put(
          new StorageNodes.Question(server, "/" + device.device() + "/replication/compaction"),
          server + "/" + device.device() + " (" + kind + ")");
    }
  }
}
