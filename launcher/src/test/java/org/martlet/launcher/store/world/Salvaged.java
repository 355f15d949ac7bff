package org.martlet.launcher.store.world;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.cli.salvage.SalvageCommand;
import org.martlet.common.disk.Disk;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What one run of `martlet salvage` has left.
public record Salvaged(int code, String output, Path directory) {
  public static Salvaged from(World world, Disk disk, List<Path> disks, Object... options)
      throws IOException {
    Path to = world.newDirectory().resolve("salvaged");
    StringWriter text = new StringWriter();
    int code =
        new CommandLine(new SalvageCommand(disk))
            .setOut(new PrintWriter(text))
            .setErr(new PrintWriter(text))
            .execute(
                Stream.of(disks, List.of("--to", to), List.of(options))
                    .flatMap(List::stream)
                    .map(Object::toString)
                    .toArray(String[]::new));
    world.log.listen();
    return new Salvaged(code, text.toString(), to);
  }

  public List<JsonNode> report() throws IOException {
    return Files.readAllLines(directory.resolve("report.jsonl")).stream()
        .map(JsonMapper.shared()::readTree)
        .toList();
  }

  /// @param path `/BUCKET/KEY`
  public Path current(String path) {
    return directory.resolve("objects/AUTH_main" + path);
  }

  public Path fileOf(JsonNode line) {
    return directory.resolve(line.path("file").asString());
  }
}
