package org.martlet.control.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.config.ConfigEntry;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.LoadedConfig;
import org.martlet.common.config.Secret;
import org.martlet.common.config.TextFile;
import org.martlet.common.model.Sha256;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.cluster.ClusterConfig;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.ManagedToml;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.RotationStep.Part;

/// The secrets in a home's `cluster.toml` and `tls/`, as a rotation changes them. A note at the end
/// of the line `other_secret` says what that secret is, so no other file can disagree with it.
///
/// - Threads: one at a time; blocks on files.
public record HomeSecrets(Home home) {
  private static final String TABLE = "cluster";
  private static final String SECRET = "secret";
  private static final String SEALING_KEY = "sealing_key";
  private static final String DIGEST_KEY = "digest_key";
  private static final String OTHER = "other_";
  private static final String NEXT = "the next one";
  private static final String PREVIOUS = "the previous one";
  private static final String UNTIL = PREVIOUS + ", until ";
  private static final String KEPT = PREVIOUS + ", for what it has sealed";
  private static final int MAX_BYTES = 1 << 20;

  private LoadedConfig<ClusterConfig> read() {
    try {
      return ConfigFiles.read(ConfigRole.CLUSTER, home.clusterFile(), ClusterConfig::read);
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  ClusterConfig.Common secrets() {
    return read().config().common();
  }

  private String note(String key) throws IOException {
    return home.settings(ConfigRole.CLUSTER).noteOf(TABLE, OTHER + key);
  }

  /// The secret that an interrupted change was about to give to all machines.
  String newestSecret() throws IOException {
    return newest(SECRET, secrets().secret(), secrets().otherSecret());
  }

  String newestSealingKey() throws IOException {
    return newest(SEALING_KEY, secrets().sealingKey(), secrets().otherSealingKey());
  }

  private String newest(String key, Secret own, Optional<Secret> other) throws IOException {
    return (note(key).equals(NEXT) ? other.orElse(own) : own).reveal();
  }

  /// Whether `other_sealing_key` may still open stored secrets.
  boolean needsOtherSealingKey() throws IOException {
    return secrets().otherSealingKey().isPresent() && !note(SEALING_KEY).equals(NEXT);
  }

  RotationStep.State state() throws IOException {
    LoadedConfig<ClusterConfig> loaded = read();
    ManagedToml file = home.settings(ConfigRole.CLUSTER);
    Optional<String> elsewhere =
        loaded.entries().stream()
            .filter(entry -> entry.table().equals(TABLE) && entry.isSet())
            .filter(entry -> entry.key().matches("(other_)?(secret|sealing_key)"))
            .filter(entry -> entry.givenBy().isPresent() || !file.has(TABLE, entry.key()))
            .map(ConfigEntry::key)
            .findFirst();
    ClusterConfig.Common now = loaded.config().common();
    String authorityKey = textOf(Authority.keyFile(home));
    return new RotationStep.State(
        digest(now.secret().reveal()),
        digest(authorityKey),
        digest(lasting(textOf(home.clusterFile())) + authorityKey + textOf(home.authority())),
        unfinished(),
        elsewhere.map(
            key ->
                key + " is not a line of its cluster.toml, but comes from a variable or a file"));
  }

  /// Without the old secret, which the server removes by itself when its time is over.
  private static String lasting(String clusterFile) {
    return clusterFile
        .lines()
        .filter(line -> !(line.startsWith(OTHER + SECRET) && line.contains(UNTIL)))
        .collect(Collectors.joining("\n"));
  }

  private Set<Part> unfinished() throws IOException {
    Set<Part> parts = EnumSet.noneOf(Part.class);
    if (note(SECRET).equals(PREVIOUS)) {
      parts.add(Part.SECRET);
    }
    if (note(SEALING_KEY).equals(PREVIOUS)) {
      parts.add(Part.SEALING_KEY);
    }
    if (home.hasAuthority() && Authority.of(home).hasPredecessorIn(home)) {
      parts.add(Part.AUTHORITY);
    }
    return parts;
  }

  private static String textOf(Path file) throws IOException {
    return Files.exists(file) ? TextFile.read(file, MAX_BYTES) : "";
  }

  static String digest(String text) {
    return HexFormat.of().formatHex(Sha256.digest().digest(text.getBytes(UTF_8)));
  }

  /// @throws UserMistake if anybody else has changed the files since the command's last step
  void take(RotationStep step) throws IOException {
    if (!state().files().equals(step.seen())) {
      throw new UserMistake("another command has changed its secrets meanwhile");
    }
    switch (step.act()) {
      case TELL -> {}
      case ACCEPT_SECRET -> change(step, HomeSecrets::accept);
      case USE_SECRET -> change(step, HomeSecrets::use);
      case END_OLD_SECRET -> endOldSecretAt(step.until().orElseThrow());
      case TRUST_AUTHORITY -> {
        String trusted = TextFile.read(home.authority(), MAX_BYTES);
        if (!trusted.contains(step.certificates())) {
          home.write(home.authority(), trusted.stripTrailing() + "\n" + step.certificates());
        }
      }
      case USE_AUTHORITY -> {
        home.write(Authority.keyFile(home), step.secret());
        new MachineCertificate(home, InstantSource.system()).renew();
      }
      case END_OLD_AUTHORITY -> home.write(home.authority(), step.certificates());
    }
  }

  /// A key with the value that the machine uses, and the one that it also accepts.
  private record Pair(String key, Secret own, Optional<Secret> other) {}

  private interface Change {
    void make(ManagedToml file, Pair now, String next);
  }

  private void change(RotationStep step, Change change) throws IOException {
    ClusterConfig.Common now = secrets();
    boolean lacksDigestKey =
        read().entries().stream()
            .noneMatch(entry -> entry.path().equals(TABLE + "." + DIGEST_KEY) && entry.isSet());
    home.edit(
        ConfigRole.CLUSTER,
        file -> {
          if (lacksDigestKey) {
            file.replace(TABLE, DIGEST_KEY, now.digestKey().reveal());
          }
          change.make(file, new Pair(SECRET, now.secret(), now.otherSecret()), step.secret());
          if (!step.sealingKey().isEmpty()) {
            Pair sealing = new Pair(SEALING_KEY, now.sealingKey(), now.otherSealingKey());
            change.make(file, sealing, step.sealingKey());
          }
        });
  }

  private static void accept(ManagedToml file, Pair now, String next) {
    if (!now.own.reveal().equals(next)) {
      file.replace(TABLE, OTHER + now.key, next, NEXT);
    }
  }

  private static void use(ManagedToml file, Pair now, String next) {
    if (now.own.reveal().equals(next)) {
      return;
    }
    file.replace(TABLE, now.key, next).replace(TABLE, OTHER + now.key, now.own.reveal(), PREVIOUS);
  }

  private void endOldSecretAt(Instant end) throws IOException {
    ClusterConfig.Common now = secrets();
    Set<Part> open = unfinished();
    home.edit(
        ConfigRole.CLUSTER,
        file -> {
          now.otherSecret()
              .filter(old -> open.contains(Part.SECRET))
              .ifPresent(old -> file.replace(TABLE, OTHER + SECRET, old.reveal(), UNTIL + end));
          now.otherSealingKey()
              .filter(old -> open.contains(Part.SEALING_KEY))
              .ifPresent(old -> file.replace(TABLE, OTHER + SEALING_KEY, old.reveal(), KEPT));
        });
  }

  /// When the previous secret ends; empty if there is none, or it stays.
  public Optional<Instant> endOfOldSecret() throws IOException {
    String note = note(SECRET);
    try {
      return note.startsWith(UNTIL)
          ? Optional.of(Instant.parse(note.substring(UNTIL.length())))
          : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  public void removeOldSecret() throws IOException {
    home.edit(ConfigRole.CLUSTER, file -> file.delete(TABLE, OTHER + SECRET));
  }
}
