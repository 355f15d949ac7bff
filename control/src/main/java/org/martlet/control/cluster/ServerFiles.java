package org.martlet.control.cluster;

import java.nio.file.Path;
import java.util.function.Function;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.LoadedConfig;
import org.martlet.common.ring.RingFileException;
import org.martlet.common.tls.TlsProblem;
import org.martlet.control.operator.UserMistake;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the files from which a process is started. The user must fix the problems in them.
public final class ServerFiles {
  private static final Logger LOG = LoggerFactory.getLogger(ServerFiles.class);

  private ServerFiles() {}

  /// Reads a server's file, and logs the settings in force, with secrets hidden.
  ///
  /// @throws UserMistake with every problem
  public static <T> T read(ConfigRole role, Path file, Function<ConfigTable, T> reader) {
    try {
      LoadedConfig<T> loaded = ConfigFiles.read(role, file, reader);
      LOG.info("{} in force:\n{}", file, loaded.effective());
      return loaded.config();
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  /// Reads the cluster's id from its file; needs no rings.
  ///
  /// @throws UserMistake if the file is missing or wrong
  public static String clusterId(Path file) {
    try {
      return Cluster.id(file);
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  /// Reads the keys that seal stored secrets; needs no rings.
  ///
  /// @throws UserMistake if the file is missing or wrong
  public static SealingKeys sealingKeys(Path file) {
    try {
      ClusterConfig config =
          ConfigFiles.read(ConfigRole.CLUSTER, file, ClusterConfig::read).config();
      return new SealingKeys(Cluster.sealingKeys(config.common()));
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  /// Reads the cluster's file and its rings.
  ///
  /// @throws UserMistake if one of them is missing or wrong
  public static Cluster cluster(Path file) {
    return cluster(file, Platform.system());
  }

  public static Cluster cluster(Path file, Platform platform) {
    try {
      return Cluster.load(file, platform);
    } catch (ConfigException | RingFileException | TlsProblem e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
