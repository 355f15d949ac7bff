package org.martlet.control.machine;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.json.Json;
import org.martlet.common.json.StrictJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The text of `machine.json`.
///
/// - Shape: `docs/internals/disk-format.md`, "A machine's home".
@JsonInclude(NON_ABSENT)
record MachineFile(
    int format,
    String machine,
    String cluster,
    String address,
    String listen,
    String https,
    Network.Ports ports,
    Optional<String> zone,
    List<StoredDisk> disks,
    Optional<List<String>> fast) {
  static final int FORMAT = 1;

  private record Head(int format) {}

  record StoredDisk(String name, String path, String device) {
    static StoredDisk of(MachineDisk disk) {
      return new StoredDisk(disk.name(), disk.path().toString(), disk.device().toString());
    }

    MachineDisk disk() {
      return new MachineDisk(name, Path.of(path), UUID.fromString(device));
    }
  }

  static String text(Machine machine) {
    Network network = machine.network();
    MachineFile file =
        new MachineFile(
            FORMAT,
            machine.id().toString(),
            machine.cluster(),
            network.address(),
            network.listen(),
            network.https().name().toLowerCase(Locale.ROOT),
            network.ports(),
            machine.zone(),
            machine.disks().stream().map(StoredDisk::of).toList(),
            Optional.of(machine.fast().stream().map(Path::toString).toList())
                .filter(drives -> !drives.isEmpty()));
    return Json.indented(file) + "\n";
  }

  /// @throws IllegalArgumentException with the end of a sentence about the file
  static Machine parse(String text) {
    int format;
    try {
      JsonNode json = Json.MAPPER.readTree(text);
      format = StrictJson.read(json, Head.class).format();
      if (format == FORMAT) {
        return StrictJson.read(json, MachineFile.class).toMachine();
      }
    } catch (JacksonException e) {
      throw new IllegalArgumentException("is damaged: " + e.getOriginalMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("is damaged: " + e.getMessage(), e);
    }
    throw new IllegalArgumentException(
        "has format %d, and this Martlet reads format %d: use the Martlet that wrote it"
            .formatted(format, FORMAT));
  }

  private Machine toMachine() {
    return new Machine(
        UUID.fromString(machine),
        cluster,
        new Network(address, listen, ports, Network.Https.valueOf(https.toUpperCase(Locale.ROOT))),
        zone,
        disks.stream().map(StoredDisk::disk).toList(),
        fast.orElse(List.of()).stream().map(Path::of).toList());
  }
}
