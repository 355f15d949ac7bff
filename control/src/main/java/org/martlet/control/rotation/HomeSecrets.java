package org.martlet.control.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.Optional;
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

  /// The step that this machine has taken last or must take next, if others are on the other side
  /// of it; empty if no rotation has written its secrets.
  Optional<RotationStep> unfinished() throws IOException {
    ClusterConfig.Common now = secrets();
    String secret = newer(SECRET, now.secret(), now.otherSecret());
    String sealingKey = newer(SEALING_KEY, now.sealingKey(), now.otherSealingKey());
    return secret.isEmpty()
        ? Optional.empty()
        : Optional.of(RotationStep.ofSecrets(RotationStep.Act.USE_SECRET, secret, sealingKey));
  }

  private String newer(String key, Secret own, Optional<Secret> other) throws IOException {
    if (note(key).equals(NEXT)) {
      return other.map(Secret::reveal).orElse("");
    }
    return note(key).equals(PREVIOUS) ? own.reveal() : "";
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
    byte[] secret = loaded.config().common().secret().reveal().getBytes(UTF_8);
    return new RotationStep.State(
        HexFormat.of().formatHex(Sha256.digest().digest(secret)),
        elsewhere.map(
            key ->
                key + " is not a line of its cluster.toml, but comes from a variable or a file"));
  }

  void take(RotationStep step) throws IOException {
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
        mustTrust(step);
        home.write(Authority.keyFile(home), step.secret());
        new MachineCertificate(home, InstantSource.system()).renew();
      }
      case END_OLD_AUTHORITY -> {
        if (!TextFile.read(Authority.keyFile(home), MAX_BYTES).equals(step.secret())) {
          throw new UserMistake("another command has changed its authority meanwhile");
        }
        home.write(home.authority(), step.certificates());
      }
    }
  }

  private void mustTrust(RotationStep step) throws IOException {
    if (!TextFile.read(home.authority(), MAX_BYTES).contains(step.certificates())) {
      throw new UserMistake("another command has changed its authority meanwhile");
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
    if (now.other.filter(other -> other.reveal().equals(next)).isEmpty()) {
      throw new UserMistake("another command has changed its secrets meanwhile");
    }
    file.replace(TABLE, now.key, next).replace(TABLE, OTHER + now.key, now.own.reveal(), PREVIOUS);
  }

  private void endOldSecretAt(Instant end) throws IOException {
    Optional<Secret> old = secrets().otherSecret();
    if (old.isPresent() && note(SECRET).startsWith(PREVIOUS)) {
      home.edit(
          ConfigRole.CLUSTER,
          file -> file.replace(TABLE, OTHER + SECRET, old.get().reveal(), UNTIL + end));
    }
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
