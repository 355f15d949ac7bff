package org.martlet.cli.status;

import static org.martlet.control.status.StorageNodes.Reader.strict;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.protocol.FullCompaction;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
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
public final class CompactCommand extends DirectCommand {
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final int LOOKS_PER_LINE = 20;

  @Option(names = "--check", description = "Only show how far each device is; start nothing.")
  private boolean checkOnly;

  @Option(names = "--json", description = "Print one JSON object per line, one for each device.")
  private boolean json;

  /// @param problem why it may have plaintext
  private record Device(String device, boolean done, Optional<String> problem) {}

  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    PrintWriter words = json ? err : out;
    Map<StorageNodes.Question, String> devices = devices(nodes.cluster());
    Map<StorageNodes.Question, StorageNodes.Reply<FullCompaction>> replies =
        nodes.ask(
            checkOnly ? "GET" : "POST", devices.keySet().stream(), strict(FullCompaction.class));
    for (int look = 1; !checkOnly && !running(replies).isEmpty(); look++) {
      if (look % LOOKS_PER_LINE == 0) {
        long left = replies.values().stream().mapToLong(reply -> told(reply).bytesLeft()).sum();
        words.println("compacting, " + Words.size(left) + " of volumes left");
        words.flush();
      }
      Pause.of(LOOK);
      // A device that has missed the start would show an earlier result.
      replies.putAll(nodes.ask("GET", running(replies).stream(), strict(FullCompaction.class)));
    }
    replies.forEach(
        (device, reply) ->
            out.println(
                json
                    ? Json.text(
                        new Device(
                            Objects.requireNonNull(devices.get(device)),
                            remains(reply).isEmpty(),
                            remains(reply)))
                    : devices.get(device) + ": " + remains(reply).orElse("done")));
    if (replies.values().stream().allMatch(reply -> remains(reply).isEmpty())) {
      words.println("No device had unencrypted objects in its files when its compaction ended.");
      return WELL;
    }
    out.flush();
    err.println(
        "martlet: plaintext may remain. Wait until 'martlet encryption encrypt --all' is done and"
            + " repair has caught up, then run 'martlet encryption compact'.");
    return replies.values().stream().allMatch(reply -> reply.status() == 0) ? NO_ANSWER : UNWELL;
  }

  private static List<StorageNodes.Question> running(
      Map<StorageNodes.Question, StorageNodes.Reply<FullCompaction>> replies) {
    return replies.entrySet().stream()
        .filter(reply -> told(reply.getValue()).isRunning())
        .map(Map.Entry::getKey)
        .toList();
  }

  private static FullCompaction told(StorageNodes.Reply<FullCompaction> reply) {
    return Objects.requireNonNullElse(reply.message(), FullCompaction.NONE);
  }

  /// Why a device may have plaintext; empty if it has none.
  private static Optional<String> remains(StorageNodes.Reply<FullCompaction> reply) {
    if (reply.fault() != null) {
      return Optional.of(reply.fault());
    }
    FullCompaction told = told(reply);
    return switch (told.state()) {
      case DONE -> afterwards(told.unencrypted(), told.quarantined());
      case RUNNING -> Optional.of("running, " + Words.size(told.bytesLeft()) + " of volumes left");
      case FAILED -> Optional.of("failed: " + Sheet.shown(Lenient.shortened(told.problem())));
      case NONE -> Optional.of("not compacted since its server started");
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
