package org.martlet.cli.salvage;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.TextFile;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.control.admission.Backup;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.operator.UserMistake;
import org.martlet.keymanager.KeyManagerConfig;
import org.martlet.objectserver.salvage.Catalog;
import org.martlet.objectserver.salvage.SalvagedVersion;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.keystore.OfflineScopeKeys;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Seals;
import org.martlet.storageservice.wiring.StorageService;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/// Where the keys of encrypted objects come from.
final class KeyOptions {
  private static final int MAX_CUSTOMER_KEY_FILE = 256;

  private static final class MasterKeys {
    @Option(
        names = "--key-file",
        paramLabel = "FILE",
        required = true,
        description = "The file with the master keys.")
    private @Nullable Path keyFile;

    @Option(
        names = "--backup",
        paramLabel = "FILE",
        required = true,
        description = "Take the master keys from a file of martlet cluster backup.")
    private @Nullable Path backup;

    @Option(
        names = "--config",
        paramLabel = "FILE",
        required = true,
        description = "Ask the key managers of this proxy-server.toml.")
    private @Nullable Path config;
  }

  @ArgGroup private MasterKeys masters = new MasterKeys();

  @Option(
      names = "--customer-key",
      paramLabel = "FILE",
      description = "A client's key of SSE-C: 32 bytes, or their Base64. Can be repeated.")
  private List<Path> customers = new ArrayList<>();

  /// @param catalog has the scope keys, once it is filled
  PlainVersion.Keys open(Catalog catalog, List<Path> disks, Path scratch, PrintWriter err)
      throws IOException {
    List<CustomerKey> keys = new ArrayList<>();
    for (Path file : customers) {
      keys.add(customerKey(file));
    }
    ScopeKeys scopes =
        new OfflineScopeKeys(id -> document(catalog, id), managers(disks, scratch, err));
    return new PlainVersion.Keys(new Seals(scopes, new SecureRandom()), keys);
  }

  private Function<String, Optional<KeyManagerConfig>> managers(
      List<Path> disks, Path scratch, PrintWriter err) throws IOException {
    Path keyFile = masters.keyFile;
    if (keyFile != null) {
      if (!Files.isRegularFile(keyFile) || !Files.isReadable(keyFile)) {
        throw new UserMistake(keyFile + " is not a file that you can read");
      }
      return any -> Optional.of(new KeyManagerConfig.File(keyFile));
    }
    if (masters.config != null) {
      return managersIn(masters.config);
    }
    if (masters.backup != null) {
      Home home = new Home(scratch.resolve("home"));
      // Also if the run is interrupted.
      home.keyFile().toFile().deleteOnExit();
      home.file(ConfigRole.PROXY_SERVER).toFile().deleteOnExit();
      Backup.read(masters.backup).encryption().storeIn(home);
      return managersOf(Optional.of(home));
    }
    try {
      return managersOf(HomeCopies.withKeys(disks).or(new HomeOption()::find));
    } catch (UserMistake | UncheckedIOException e) {
      err.println("going on without the keys of the home: " + e.getMessage());
      return managersOf(Optional.empty());
    }
  }

  private static Function<String, Optional<KeyManagerConfig>> managersOf(Optional<Home> home) {
    return home.map(found -> found.file(ConfigRole.PROXY_SERVER))
        .filter(Files::exists)
        .map(KeyOptions::managersIn)
        .orElse(any -> Optional.empty());
  }

  private static Function<String, Optional<KeyManagerConfig>> managersIn(Path file) {
    Optional<EncryptionConfig> config =
        ServerFiles.read(
            ConfigRole.PROXY_SERVER,
            file,
            root -> root.shared().table("encryption", EncryptionConfig::read));
    return name -> config.map(table -> table.managers().get(name));
  }

  private static Optional<byte[]> document(Catalog catalog, ScopeKeyId id) {
    try {
      for (SalvagedVersion version : catalog.versions(StorageService.pathOf(id))) {
        if (version.isCurrent()) {
          DataVersion data = version.state().data();
          return Optional.of(
              new BlockingBody(version.body(data, new ByteRange(0, data.size())))
                  .readAll(SmallObjects.MAX_BYTES));
        }
      }
      return Optional.empty();
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  private static CustomerKey customerKey(Path file) throws IOException {
    if (Files.size(file) == CustomerKey.LENGTH) {
      return new CustomerKey(Files.readAllBytes(file));
    }
    String text = TextFile.read(file, MAX_CUSTOMER_KEY_FILE).strip();
    if (!text.matches("[A-Za-z0-9+/]{43}=?")) {
      throw new UserMistake(file + " is no key of SSE-C: it must have 32 bytes, or their Base64");
    }
    return new CustomerKey(Base64.getDecoder().decode(text));
  }
}
