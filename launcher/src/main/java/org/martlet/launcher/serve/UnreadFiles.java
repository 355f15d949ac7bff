package org.martlet.launcher.serve;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.SettingValues;
import org.martlet.common.config.TextFile;
import org.martlet.control.machine.Home;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Finds configuration files that somebody has edited, but that `martlet serve` does not read.
///
/// @param root of the file system
record UnreadFiles(Path root, Map<String, String> variables) {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadFiles.class);
  private static final int MAX_BYTES = 1 << 20;
  private static final int NAMED = 3;

  /// A warning for each.
  List<String> beside(Home home) {
    List<String> warnings = new ArrayList<>(misnamed(home));
    Path etc = root.resolve("etc/martlet");
    // With rings, the single roles read these files.
    if (!Files.exists(etc.resolve("rings/object.ring.gz"))) {
      for (ConfigRole role : ConfigRole.values()) {
        Path file = etc.resolve(role.fileName());
        List<String> edited = editedKeys(file, home.file(role));
        if (!edited.isEmpty()) {
          warnings.add(
              "%s sets %s, but martlet serve does not read that file: use martlet config set, or edit %s"
                  .formatted(
                      file, String.join(", ", Iterables.limit(edited, NAMED)), home.file(role)));
        }
      }
    }
    return warnings;
  }

  private List<String> misnamed(Home home) {
    List<String> known = Stream.of(ConfigRole.values()).map(ConfigRole::fileName).toList();
    try (Stream<Path> files = Files.list(home.etc())) {
      return files
          .filter(file -> file.toString().endsWith(".toml"))
          .filter(file -> !known.contains(file.getFileName().toString()))
          .filter(file -> !variables.containsValue(file.toString()))
          .sorted()
          .map(file -> file + " is not read: the files are named " + String.join(", ", known))
          .toList();
    } catch (IOException e) {
      LOG.debug("{} cannot be listed", home.etc(), e);
      return List.of();
    }
  }

  /// The keys with other values than in the installed sample. Without one, edits cannot be told.
  private List<String> editedKeys(Path file, Path read) {
    Optional<Path> sample =
        Stream.of("usr/share/martlet/etc", "usr/local/share/martlet/etc")
            .map(directory -> root.resolve(directory).resolve(file.getFileName()))
            .filter(Files::exists)
            .findFirst();
    try {
      if (sample.isEmpty()
          || !Files.exists(file)
          || (Files.exists(read) && Files.isSameFile(file, read))) {
        return List.of();
      }
      Set<Map.Entry<String, JsonNode>> usual = values(sample.get()).entrySet();
      return values(file).entrySet().stream()
          .filter(one -> !usual.contains(one))
          .map(Map.Entry::getKey)
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of("something that is not TOML");
    } catch (IOException e) {
      LOG.debug("{} cannot be compared with its sample", file, e);
      return List.of();
    }
  }

  private static Map<String, JsonNode> values(Path file) throws IOException {
    return SettingValues.in(file.toString(), TextFile.read(file, MAX_BYTES));
  }
}
