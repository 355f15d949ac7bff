package org.martlet.cli.status;

import static org.martlet.control.status.StorageNodes.Reader.lenient;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet finalize`: makes sure that all devices have the newest disk format.
///
/// Servers raise a device to format 5 when they open it, so there is nothing to change yet. A later
/// format will wait for this command, so that an operator can go back until then.
@Command(
    name = "finalize",
    mixinStandardHelpOptions = true,
    description = {
      "Make sure that all devices have the newest disk format.",
      "Servers raise a device to format 5 when they open it, so this only shows the formats."
          + " A later format will need this command."
    },
    footer = {"", "Exit code: 0 all devices have it; 1 some do not; 2 no node answers."})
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
    int code = WELL;
    for (var answer : nodes.ask("GET", disks(nodes), lenient(DeviceFormat.class)).entrySet()) {
      String name = name(answer.getKey());
      DeviceFormat told = answer.getValue().message();
      if (told == null) {
        err.println("martlet: " + name + ": " + answer.getValue().fault());
        code = UNWELL;
        continue;
      }
      out.add(new Format(name, told.format()));
      if (!checkOnly && told.format() < DeviceIdentity.FORMAT_VERSION) {
        err.println("martlet: " + name + ": it has no room for the new format: free some space");
        code = UNWELL;
      }
    }
    return out.isEmpty() ? NO_ANSWER : code;
  }

  /// One question for each device. The object server answers for one that it shares.
  private static Stream<StorageNodes.Question> disks(StorageNodes nodes) {
    List<StorageNodes.Question> objects =
        questions(nodes.cluster().objectServerRings().stream()).toList();
    Set<String> ofObjects = objects.stream().map(FinalizeCommand::disk).collect(Collectors.toSet());
    Stream<RingHolder> listings =
        Stream.of(nodes.cluster().containerRing(), nodes.cluster().accountRing());
    return Stream.concat(
        objects.stream(), questions(listings).filter(device -> !ofObjects.contains(disk(device))));
  }

  private static String disk(StorageNodes.Question device) {
    return device.server().host() + device.target();
  }

  private static Stream<StorageNodes.Question> questions(Stream<RingHolder> rings) {
    return rings
        .flatMap(ring -> ring.current().devices().stream())
        .map(FinalizeCommand::question)
        .distinct();
  }

  private static StorageNodes.Question question(RingDevice device) {
    return new StorageNodes.Question(
        new Endpoint(device.ip(), device.port()), "/" + device.device() + DeviceFormat.PATH);
  }

  private static String name(StorageNodes.Question question) {
    return question.server() + question.target().replace(DeviceFormat.PATH, "");
  }
}
