package org.martlet.launcher.up;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.json.Json;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The directory of an embedded cluster: its identity, its lock, and the places of its parts.
///
/// - Shape: `martlet.json` (format version, cluster id, number of devices and replicas), `etc/`,
///   `keys/`, `rings/`, `devices/d1…`, `logs/`.
/// - Ownership: one process at a time, by a lock on `martlet.lock` that ends with the process.
final class DataDirectory implements AutoCloseable {
  static final int FORMAT_VERSION = 1;
  private static final long MAX_IDENTITY_BYTES = 64 << 10;

  private final Path root;
  private final Identity identity;
  private final boolean created;
  private final FileChannel lockFile;

  private DataDirectory(Path root, Identity identity, boolean created, FileChannel lockFile) {
    this.root = root;
    this.identity = identity;
    this.created = created;
    this.lockFile = lockFile;
  }

  /// The identity of a data directory.
  ///
  /// @param clusterId made once
  /// @param devices the number of storage devices at its creation
  /// @param replicas the number of copies at its creation
  /// @param erasure the scheme of policy 0
  /// @param guarded false if an older release made it, which let other machines use sample keys
  record Identity(
      UUID clusterId, int devices, int replicas, Optional<Scheme> erasure, boolean guarded) {}

  /// The content of `martlet.json`.
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record IdentityFile(
      int formatVersion,
      UUID clusterId,
      int devices,
      int replicas,
      @Nullable String erasure,
      @Nullable Boolean guarded) {
    static IdentityFile of(Identity identity) {
      return new IdentityFile(
          FORMAT_VERSION,
          identity.clusterId(),
          identity.devices(),
          identity.replicas(),
          identity.erasure().map(Scheme::toString).orElse(null),
          identity.guarded());
    }

    /// Releases that did not write `guarded` did not guard.
    Identity identity() {
      return new Identity(
          clusterId,
          devices,
          replicas,
          Optional.ofNullable(erasure).map(Scheme::parse),
          Boolean.TRUE.equals(guarded));
    }
  }

  /// Opens the directory, or creates one with the devices and replicas in the options.
  ///
  /// @throws UserMistake if it cannot be used: another process has it, or it has another version or
  ///     another kind of content
  static DataDirectory open(UpOptions options) {
    Path root = options.data().toAbsolutePath().normalize();
    try {
      Files.createDirectories(root);
      FileChannel lock = lock(root);
      try {
        return open(root, options, lock);
      } catch (IOException | RuntimeException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UserMistake("cannot use the data directory " + root + ": " + Failures.reason(e), e);
    }
  }

  private static DataDirectory open(Path root, UpOptions options, FileChannel lock)
      throws IOException {
    Path file = root.resolve("martlet.json");
    boolean exists = !Files.notExists(file);
    Identity identity =
        exists
            ? read(file)
            : new Identity(
                UUID.randomUUID(), options.devices(), options.replicas(), options.erasure(), true);
    if (options.erasure().isPresent() && !options.erasure().equals(identity.erasure())) {
      throw new UserMistake(
          "--erasure only applies to a new cluster, and the one in %s has %s. Leave the option out, or use another --data directory"
              .formatted(
                  options.data(),
                  identity.erasure().map(Scheme::toString).orElse("no erasure coding")));
    }
    DataDirectory directory = new DataDirectory(root, identity, !exists, lock);
    for (Path part : List.of(directory.etc(), directory.rings(), directory.logs())) {
      Files.createDirectories(part);
    }
    return directory;
  }

  private static FileChannel lock(Path root) throws IOException {
    FileChannel file =
        FileChannel.open(
            root.resolve("martlet.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (tryLock(file) == null) {
      file.close();
      throw new UserMistake("another process is using the data directory " + root);
    }
    return file;
  }

  private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  private static Identity read(Path file) throws IOException {
    if (Files.size(file) > MAX_IDENTITY_BYTES) {
      throw new UserMistake(file + " is damaged: it is too large");
    }
    byte[] bytes = Files.readAllBytes(file);
    try {
      checkVersion(file, Json.MAPPER.readTree(bytes));
      return Json.read(bytes, IdentityFile.class).identity();
    } catch (JacksonException e) {
      throw new UserMistake(file + " is damaged: " + e.getOriginalMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(file + " is damaged: " + e.getMessage(), e);
    }
  }

  /// Another version may have any other fields.
  private static void checkVersion(Path file, JsonNode json) {
    if (!json.isObject()) {
      throw new UserMistake(
          file
              + " is damaged: it is empty or not a JSON object; restore it, or use another --data"
              + " directory");
    }
    int version = json.path("format_version").asInt(0);
    if (version != FORMAT_VERSION) {
      throw new UserMistake(
          "the data directory "
              + file.getParent()
              + " has format version "
              + version
              + ", this Martlet reads version "
              + FORMAT_VERSION
              + "; use the Martlet that wrote it, or another --data directory");
    }
  }

  /// Marks the directory as complete. If a start fails before this, nothing that it has created
  /// counts.
  void seal() throws IOException {
    byte[] text = Json.indented(IdentityFile.of(identity)).getBytes(StandardCharsets.UTF_8);
    AtomicFile.write(root.resolve("martlet.json"), out -> out.write(text));
  }

  boolean created() {
    return created;
  }

  Identity identity() {
    return identity;
  }

  Path root() {
    return root;
  }

  Path etc() {
    return root.resolve("etc");
  }

  Path file(ConfigRole role) {
    return etc().resolve(role.fileName());
  }

  Path rings() {
    return root.resolve("rings");
  }

  Path logs() {
    return root.resolve("logs");
  }

  Path logFile() {
    return logs().resolve("martlet.log");
  }

  Path devices() {
    return root.resolve("devices");
  }

  /// `d1`, `d2`, ….
  List<String> deviceNames() {
    return IntStream.rangeClosed(1, identity.devices()).mapToObj(n -> "d" + n).toList();
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
