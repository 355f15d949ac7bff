package org.martlet.control.machine;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The text of `machine.json`.
///
/// - Shape: `docs/internals/disk-format.md`, "A machine's home".
final class MachineFile {
  static final int FORMAT = 1;

  private MachineFile() {}

  static String text(Machine machine) {
    Network network = machine.network();
    ObjectNode json =
        JsonMapper.shared()
            .createObjectNode()
            .put("format", FORMAT)
            .put("machine", machine.id().toString())
            .put("cluster", machine.cluster())
            .put("address", network.address())
            .put("listen", network.listen())
            .put("https", network.https().name().toLowerCase(Locale.ROOT));
    json.putObject("ports")
        .put("clients", network.ports().clients())
        .put("console", network.ports().console())
        .put("storage", network.ports().storage());
    machine.zone().ifPresent(zone -> json.put("zone", zone));
    ArrayNode disks = json.putArray("disks");
    for (MachineDisk disk : machine.disks()) {
      disks
          .addObject()
          .put("name", disk.name())
          .put("path", disk.path().toString())
          .put("device", disk.device().toString());
    }
    return json.toPrettyString() + "\n";
  }

  /// @throws IllegalArgumentException with the end of a sentence about the file
  static Machine parse(String text) {
    try {
      JsonNode json = JsonMapper.shared().readTree(text);
      int format = json.required("format").intValue();
      if (format == FORMAT) {
        return machine(json);
      }
      throw new OtherFormat(format);
    } catch (OtherFormat e) {
      throw e;
    } catch (JacksonException e) {
      throw new IllegalArgumentException("is damaged: " + e.getOriginalMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("is damaged: " + e.getMessage(), e);
    }
  }

  private static Machine machine(JsonNode json) {
    JsonNode ports = json.required("ports");
    return new Machine(
        UUID.fromString(json.required("machine").asString()),
        json.required("cluster").asString(),
        new Network(
            json.required("address").asString(),
            json.required("listen").asString(),
            new Network.Ports(
                ports.required("clients").intValue(),
                ports.required("console").intValue(),
                ports.required("storage").intValue()),
            Network.Https.valueOf(json.required("https").asString().toUpperCase(Locale.ROOT))),
        Optional.ofNullable(json.get("zone")).map(JsonNode::asString),
        json.required("disks").valueStream().map(MachineFile::disk).toList());
  }

  private static MachineDisk disk(JsonNode json) {
    return new MachineDisk(
        json.required("name").asString(),
        Path.of(json.required("path").asString()),
        UUID.fromString(json.required("device").asString()));
  }

  private static final class OtherFormat extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    OtherFormat(int format) {
      super(
          "has format %d, and this Martlet reads format %d: use the Martlet that wrote it"
              .formatted(format, FORMAT));
    }
  }
}
