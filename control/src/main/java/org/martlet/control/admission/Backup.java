package org.martlet.control.admission;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.common.json.Json;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The backup of a cluster's secrets: a [JoinResponse] in a file, with the cluster's scope keys.
public final class Backup {
  /// As in the file of `martlet encryption backup`, so that `encryption restore` reads both.
  private static final String SCOPE_KEYS = "scope_keys";

  private Backup() {}

  /// Replaces only a backup with the same secrets: another one may have the last copy of a key.
  ///
  /// @throws UserMistake if another file is there, or the backup would be of no use
  public static JoinResponse write(Home home, Path file) throws IOException {
    return write(home, file, List.of());
  }

  /// The same with scope keys. Those that only the file has stay in it: the cluster may have lost
  /// them. One that was erased comes as a document without a key, and replaces its earlier one.
  public static JoinResponse write(Home home, Path file, List<JsonNode> scopeKeys)
      throws IOException {
    JoinResponse response = JoinResponse.from(home);
    if (!ServerFiles.clusterId(home.clusterFile()).equals(response.cluster())) {
      throw new UserMistake(
          "hash_prefix or hash_suffix in %s does not fit the disks: make the backup on another machine"
              .formatted(home.clusterFile()));
    }
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory) || Files.isDirectory(file)) {
      throw new UserMistake(file + " is not a file in a directory that exists");
    }
    if (Files.exists(file)
        && !(Files.isRegularFile(file)
            && (Files.size(file) == 0 || hasSecretsOf(file, response)))) {
      throw new UserMistake(
          file
              + " exists, and is not a backup of the same secrets: keep it, and name another file");
    }
    Map<String, JsonNode> byId = new LinkedHashMap<>();
    Iterables.concat(scopeKeysIn(file), scopeKeys)
        .forEach(key -> byId.put(key.path("id").asString(""), key));
    ObjectNode all = (ObjectNode) Json.MAPPER.readTree(response.toJson());
    all.putArray(SCOPE_KEYS).addAll(byId.values());
    byte[] json = Json.bytes(all);
    if (json.length > JoinResponse.MAX_BYTES) {
      throw new UserMistake(
          "the backup would be larger than a restore reads: name a new file, or save the scope keys"
              + " with martlet encryption backup");
    }
    AtomicFile.writeSecret(file, out -> out.write(json));
    return response;
  }

  /// @param file is missing, empty, or a backup
  private static Iterable<JsonNode> scopeKeysIn(Path file) throws IOException {
    return Files.exists(file)
        ? Json.MAPPER.readTree(Files.readAllBytes(file)).path(SCOPE_KEYS)
        : List.of();
  }

  private static boolean hasSecretsOf(Path file, JoinResponse response) {
    try {
      JoinResponse other = read(file);
      return lasting(other).equals(lasting(response))
          && other.authorityKey().reveal().equals(response.authorityKey().reveal())
          && other.encryption().keys().reveal().equals(response.encryption().keys().reveal());
    } catch (UserMistake e) {
      return false;
    }
  }

  /// Its `cluster.toml` without the lines that Martlet changes and that open nothing stored.
  private static String lasting(JoinResponse response) {
    return response
        .clusterFile()
        .reveal()
        .replaceAll("(?m)^(other_secret = .*# the previous one.*|format = .*)\\R?", "");
  }

  /// @param file a backup, or a copy of a home
  /// @throws UserMistake if it is neither
  public static JoinResponse read(Path file) {
    try {
      if (Files.isDirectory(file)) {
        return JoinResponse.from(new Home(file));
      }
      try (InputStream in = Files.newInputStream(file)) {
        return JoinResponse.parse(in.readNBytes(JoinResponse.MAX_BYTES));
      }
    } catch (IOException e) {
      throw new UserMistake("cannot read the backup: " + Failures.inWords(e), e);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(
          file + " is not a file of martlet cluster backup, is damaged, or is of a later release",
          e);
    }
  }
}
