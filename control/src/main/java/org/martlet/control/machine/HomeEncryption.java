package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.Secret;
import org.martlet.common.config.TextFile;
import org.martlet.control.operator.UserMistake;
import org.martlet.keymanager.KeyFile;

/// What all machines of a cluster must have in common, or one would write objects in the clear, or
/// under a key that the others lack.
///
/// @param settings the tables `[encryption]` of `proxy-server.toml`; empty if there are none
/// @param keys the text of the home's key file; empty if there is none
public record HomeEncryption(Secret settings, Secret keys) {
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final String TABLE = "encryption";

  /// The settings of a new cluster, for a file in `etc/` beside [Home#KEY_FILE].
  public static final String FIRST_SETTINGS =
      """
      [encryption]
      key = "file/%s"
      # objects = "all"  # also those for which no client and no bucket asks

      [encryption.managers.file]
      type = "file"
      path = "../%s"
      """
          .formatted(KeyFile.DEFAULT_KEY, Home.KEY_FILE);

  /// Gives the first machine a key file, unless it has settings for encryption. So a lost key file
  /// is never replaced.
  public static void found(Home home) throws IOException {
    if (!home.settings(ConfigRole.PROXY_SERVER).tables(TABLE).isEmpty()) {
      return;
    }
    home.makeDirectories();
    if (Files.notExists(home.keyFile())) {
      KeyFile.create(home.keyFile());
    }
    addSettings(home, FIRST_SETTINGS);
  }

  public static HomeEncryption of(Home home) throws IOException {
    return new HomeEncryption(
        new Secret(home.settings(ConfigRole.PROXY_SERVER).tables(TABLE)),
        new Secret(keysIn(home).orElse("")));
  }

  /// Gives a joining machine what it lacks. It can be repeated.
  ///
  /// @throws UserMistake if other keys are there
  public void storeIn(Home home) throws IOException {
    home.makeDirectories();
    if (!keys.reveal().isEmpty()) {
      if (keysIn(home).filter(own -> !own.equals(keys.reveal())).isPresent()) {
        throw new UserMistake(
            "%s differs from the cluster's key file: move it to a safe place, and repeat this command"
                .formatted(home.keyFile()));
      }
      storeKeys(home);
    }
    addSettings(home, settings.reveal());
  }

  /// Gives a home that exists the key file, if it has lost its own.
  public void complete(Home home) throws IOException {
    if (!keys.reveal().isEmpty() && keysIn(home).filter(own -> !own.isBlank()).isEmpty()) {
      storeKeys(home);
    }
    addSettings(home, settings.reveal());
  }

  private void storeKeys(Home home) throws IOException {
    home.makeDirectories();
    home.write(home.keyFile(), keys.reveal());
  }

  private static Optional<String> keysIn(Home home) throws IOException {
    return Files.notExists(home.keyFile())
        ? Optional.empty()
        : Optional.of(TextFile.read(home.keyFile(), MAX_FILE_BYTES));
  }

  private static void addSettings(Home home, String tables) throws IOException {
    home.edit(ConfigRole.PROXY_SERVER, file -> file.offerTables(TABLE, tables));
  }
}
