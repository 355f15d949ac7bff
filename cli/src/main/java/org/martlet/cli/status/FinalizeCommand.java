package org.martlet.cli.status;

import static org.martlet.control.status.StorageNodes.Reader.lenient;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet finalize`: raises the disk format of all devices, when all servers know the new one.
@Command(
    name = "finalize",
    mixinStandardHelpOptions = true,
    description = {
      "Raise the disk format of all devices to the newest.",
      "Until you run this you can go back to the previous release; afterwards that release refuses"
          + " the devices. Nothing changes unless every device of the object rings and every"
          + " container server answers, and knows the format."
    },
    footer = {
      "",
      "New disks get the format, too. In a cluster made by hand, set format in cluster.toml for that.",
      "Exit code: 0 all devices have it; 1 some do not; 2 no node answers."
    })
public final class FinalizeCommand extends DirectCommand {

  @Option(names = "--check", description = "Only show the format of each device; change nothing.")
  private boolean checkOnly;

  @Option(names = "--json", description = "Print the formats as JSON.")
  private boolean json;

  private record Format(String device, int format) {}

  private record Formats(int newest, List<Format> devices) {}

  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    List<Format> formats = new ArrayList<>();
    int code = run(nodes, formats, err);
    if (json) {
      out.println(Json.indented(new Formats(DeviceIdentity.FORMAT_VERSION, formats)));
    } else {
      formats.forEach(one -> out.println(one.device + ": format " + one.format));
    }
    return code;
  }

  /// @param out gets the formats that the devices answer
  private int run(StorageNodes nodes, List<Format> out, PrintWriter err) {
    Map<StorageNodes.Question, StorageNodes.Reply<DeviceFormat>> answers =
        nodes.ask("GET", devices(nodes).stream(), lenient(DeviceFormat.class));
    int silent = 0;
    int unfit = 0;
    for (Map.Entry<StorageNodes.Question, StorageNodes.Reply<DeviceFormat>> answer :
        answers.entrySet()) {
      StorageNodes.Reply<DeviceFormat> reply = answer.getValue();
      DeviceFormat told = reply.message();
      if (told == null) {
        err.println("martlet: " + name(answer.getKey()) + ": " + reply.fault());
        silent++;
      } else if (told.known() < DeviceIdentity.FORMAT_VERSION) {
        err.println("martlet: " + name(answer.getKey()) + ": its server is of an older release");
        unfit++;
      } else if (checkOnly) {
        out.add(new Format(name(answer.getKey()), told.format()));
      }
    }
    if (silent == answers.size()) {
      return NO_ANSWER;
    }
    if (silent + unfit + unfitContainerServers(nodes, err) > 0) {
      err.println("martlet: nothing was changed");
      return UNWELL;
    }
    if (checkOnly) {
      return send(nodes, "GET", listingsAlone(nodes), out, err) ? WELL : UNWELL;
    }
    // An object server keeps the format in memory, so it must raise a device that the two share.
    if (send(nodes, "POST", devices(nodes), out, err)
        && send(nodes, "POST", listingsBehind(nodes), out, err)) {
      return WELL;
    }
    err.println("martlet: run this again when these devices answer");
    return UNWELL;
  }

  /// Older ones would not tell proxies which listings have sealed hashes.
  private static int unfitContainerServers(StorageNodes nodes, PrintWriter err) {
    List<Endpoint> servers =
        nodes.cluster().containerRing().current().devices().stream()
            .map(device -> new Endpoint(device.ip(), device.port()))
            .distinct()
            .toList();
    int unfit = 0;
    for (Map.Entry<Endpoint, StorageNodes.Reply<NodeReport>> answer :
        nodes.ask(servers, "GET", NodeReport.PATH, lenient(NodeReport.class)).entrySet()) {
      StorageNodes.Reply<NodeReport> reply = answer.getValue();
      if (reply.message() == null
          || reply.message().knownFormat() < DeviceIdentity.FORMAT_VERSION) {
        String why =
            reply.message() == null
                ? reply.fault()
                : "this container server is of an older release";
        err.println("martlet: " + answer.getKey() + ": " + why);
        unfit++;
      }
    }
    return unfit;
  }

  /// Collects the formats that the devices answer.
  ///
  /// @return whether all have answered
  private static boolean send(
      StorageNodes nodes,
      String method,
      List<StorageNodes.Question> devices,
      List<Format> out,
      PrintWriter err) {
    int failed = 0;
    for (Map.Entry<StorageNodes.Question, StorageNodes.Reply<DeviceFormat>> answer :
        nodes.ask(method, devices.stream(), lenient(DeviceFormat.class)).entrySet()) {
      DeviceFormat told = answer.getValue().message();
      if (told == null) {
        err.println("martlet: " + name(answer.getKey()) + ": " + answer.getValue().fault());
        failed++;
      } else {
        out.add(new Format(name(answer.getKey()), told.format()));
      }
    }
    return failed == 0;
  }

  /// The devices of listings that do not say that they have the newest format.
  private static List<StorageNodes.Question> listingsBehind(StorageNodes nodes) {
    List<StorageNodes.Question> behind = new ArrayList<>();
    nodes
        .ask("GET", listings(nodes), lenient(DeviceFormat.class))
        .forEach(
            (device, reply) -> {
              DeviceFormat told = reply.message();
              if (told == null || told.format() < DeviceIdentity.FORMAT_VERSION) {
                behind.add(device);
              }
            });
    return behind;
  }

  /// The devices of listings whose host and name no object device has.
  private static List<StorageNodes.Question> listingsAlone(StorageNodes nodes) {
    Set<String> ofObjects =
        devices(nodes).stream().map(FinalizeCommand::disk).collect(Collectors.toSet());
    return listings(nodes).filter(device -> !ofObjects.contains(disk(device))).toList();
  }

  private static String disk(StorageNodes.Question device) {
    return device.server().host() + device.target();
  }

  private static Stream<StorageNodes.Question> listings(StorageNodes nodes) {
    return Stream.of(nodes.cluster().containerRing(), nodes.cluster().accountRing())
        .flatMap(ring -> ring.current().devices().stream())
        .map(FinalizeCommand::question);
  }

  private static List<StorageNodes.Question> devices(StorageNodes nodes) {
    return nodes.cluster().objectServerRings().stream()
        .flatMap(ring -> ring.current().devices().stream())
        .map(FinalizeCommand::question)
        .distinct()
        .toList();
  }

  private static StorageNodes.Question question(RingDevice device) {
    return new StorageNodes.Question(
        new Endpoint(device.ip(), device.port()), "/" + device.device() + DeviceFormat.PATH);
  }

  private static String name(StorageNodes.Question question) {
    return question.server() + question.target().replace(DeviceFormat.PATH, "");
  }
}
