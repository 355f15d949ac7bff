package org.martlet.control.audit;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.common.event.HttpWebhook;
import org.martlet.common.model.ByteSize;

/// The table `[audit]` of `cluster.toml`.
///
/// @param files whether entries are written to the directory, if there is one
/// @param fileSize at which a new file begins
/// @param keepFiles how many full files of each kind stay
/// @param queue how much of each kind may wait for the files, and as much for the receiver
public record AuditConfig(
    boolean files,
    Optional<Path> directory,
    ByteSize fileSize,
    int keepFiles,
    ByteSize queue,
    Optional<HttpWebhook.Receiver> receiver) {
  /// Writes and sends nothing, since it has no directory.
  public static final AuditConfig DEFAULT =
      new AuditConfig(
          true, Optional.empty(), ByteSize.ofMiB(16), 4, ByteSize.ofMiB(2), Optional.empty());

  private static final ByteSize LEAST = ByteSize.ofKiB(64);

  public static AuditConfig read(ConfigTable table) {
    boolean files = table.bool("files", DEFAULT.files);
    Optional<Path> directory = table.optionalPath("directory");
    if (directory.filter(path -> !path.isAbsolute()).isPresent()) {
      table.problem("directory", "must be an absolute path, such as /var/log/martlet/audit");
    }
    return new AuditConfig(
        files,
        directory,
        size(table, "file_size", DEFAULT.fileSize, ByteSize.ofGiB(1024)),
        table.integer("keep_files", DEFAULT.keepFiles, 1, 1000),
        size(table, "queue", DEFAULT.queue, ByteSize.ofMiB(256)),
        receiver(table));
  }

  private static ByteSize size(ConfigTable table, String key, ByteSize byDefault, ByteSize most) {
    ByteSize size = table.size(key, byDefault);
    if (size.compareTo(LEAST) < 0 || size.compareTo(most) > 0) {
      table.problem(key, "must be from " + LEAST + " to " + most);
    }
    return size;
  }

  private static Optional<HttpWebhook.Receiver> receiver(ConfigTable table) {
    Optional<String> given = table.optionalText("url");
    Optional<URI> url = given.flatMap(AuditConfig::url);
    Optional<Secret> secret = table.optionalSecret("signing_key");
    Optional<Secret> authorization = HttpWebhook.authorizationIn(table);
    Duration timeout = table.duration("response_timeout", Duration.ofSeconds(10));
    if (url.isEmpty() && (given.isPresent() || secret.isPresent() || authorization.isPresent())) {
      table.problem(
          "url", "must name the receiver: http://HOST... or https://HOST..., without a user");
    }
    if (secret.filter(value -> value.reveal().isEmpty()).isPresent()) {
      table.problem("signing_key", "is empty: set one, or remove the key");
    }
    if (!timeout.isPositive()) {
      table.problem("response_timeout", "must be more than zero");
    }
    return url.map(
        to ->
            new HttpWebhook.Receiver(
                to, "application/x-ndjson", secret, authorization, Duration.ofSeconds(2), timeout));
  }

  private static Optional<URI> url(String text) {
    try {
      return Optional.of(new URI(text)).filter(HttpWebhook::accepts);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /// The same with a directory, unless the operator has chosen one.
  public AuditConfig orIn(Path byDefault) {
    return new AuditConfig(
        files, Optional.of(directory.orElse(byDefault)), fileSize, keepFiles, queue, receiver);
  }

  /// Why this process cannot use the directory. A full disk is no reason not to start.
  public Optional<String> problem() {
    return directory
        .filter(path -> files && !isWritable(Files.exists(path) ? path : path.resolveSibling("")))
        .map(
            path ->
                "the audit log cannot be written to %s: make that directory for the user %s, or change directory in [audit] of cluster.toml"
                    .formatted(path, System.getProperty("user.name")));
  }

  private static boolean isWritable(Path directory) {
    return Files.isDirectory(directory) && Files.isWritable(directory);
  }
}
