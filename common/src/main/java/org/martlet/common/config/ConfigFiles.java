package org.martlet.common.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Reads Martlet's configuration files, together with environment variables that override their
/// values (see [Overrides]), and the [ClusterValues]. Every command reads them through this class.
public final class ConfigFiles {
  private ConfigFiles() {}

  /// Reads a file, and the variables for its role.
  ///
  /// @throws ConfigException with all problems
  public static <T> LoadedConfig<T> read(
      ConfigRole role, Path file, Function<ConfigTable, T> reader) throws ConfigException {
    return read(role, file, SharedKeys.NONE, reader);
  }

  /// The same, if some values apply to the whole cluster.
  ///
  /// @throws ConfigException with all problems, including keys with a different value
  public static <T> LoadedConfig<T> read(
      ConfigRole role, Path file, SharedKeys shared, Function<ConfigTable, T> reader)
      throws ConfigException {
    return read(role, file, shared, inForce(file), reader);
  }

  /// The same with other settings of the cluster than this machine has.
  ///
  /// @throws ConfigException with all problems
  public static <T> LoadedConfig<T> read(
      ConfigRole role,
      Path file,
      SharedKeys shared,
      Trial settings,
      Function<ConfigTable, T> reader)
      throws ConfigException {
    return ConfigReader.read(file, overrides(role, shared, settings), reader);
  }

  /// Reads one table that belongs to the machine, before the whole file is read.
  ///
  /// @return empty if nothing sets it, or there is a problem, which the later reading reports
  public static <T> Optional<T> peek(
      ConfigRole role, Path file, String table, Function<ConfigTable, T> reader) {
    try {
      return ConfigReader.readTable(file, overrides(role), table, reader);
    } catch (ConfigException e) {
      return Optional.empty();
    }
  }

  /// @throws ConfigException if this machine's copy of the cluster's settings cannot be read
  public static Trial inForce(Path file) throws ConfigException {
    return new Trial(ClusterValues.beside(file), false);
  }

  /// The same for a file that may be missing: then everything has its default.
  ///
  /// @throws ConfigException with all problems
  public static <T> LoadedConfig<T> readOptional(
      ConfigRole role, Path file, SharedKeys shared, Function<ConfigTable, T> reader)
      throws ConfigException {
    return readOptional(role, file, shared, inForce(file), reader);
  }

  /// The same with other settings of the cluster than this machine has.
  ///
  /// @throws ConfigException with all problems
  public static <T> LoadedConfig<T> readOptional(
      ConfigRole role,
      Path file,
      SharedKeys shared,
      Trial settings,
      Function<ConfigTable, T> reader)
      throws ConfigException {
    return !Files.notExists(file) || isGiven(role, file)
        ? read(role, file, shared, settings, reader)
        : ConfigReader.parse(
            file.toString(),
            "",
            Overrides.NONE.withShared(shared.of(role)).withCluster(role, settings),
            reader);
  }

  private static Overrides overrides(ConfigRole role, SharedKeys shared, Trial settings) {
    return overrides(role).withShared(shared.of(role)).withCluster(role, settings);
  }

  /// Whether the file exists, or a variable for it.
  public static boolean isGiven(ConfigRole role, Path file) {
    return Files.exists(file) || !overrides(role).isEmpty();
  }

  private static Overrides overrides(ConfigRole role) {
    return Overrides.of(role.fileName(), System.getenv());
  }

  /// Reports variables that fit no file, and would have no effect.
  public static Optional<String> strayVariables(Map<String, String> environment) {
    List<String> files = Arrays.stream(ConfigRole.values()).map(ConfigRole::fileName).toList();
    List<String> unknown = Overrides.ofNoFile(files, environment);
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the environment has "
                + String.join(", ", unknown)
                + ", which belongs to no file: known are MARTLET_CLUSTER__…,"
                + " MARTLET_PROXY_SERVER__…, MARTLET_OBJECT_SERVER__…, MARTLET_CONTAINER_SERVER__…"
                + " and MARTLET_REPLICATOR__…");
  }
}
