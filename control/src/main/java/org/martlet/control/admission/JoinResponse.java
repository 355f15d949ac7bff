package org.martlet.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.InstantSource;
import java.util.List;
import org.martlet.common.config.Secret;
import org.martlet.common.config.TextFile;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.StrictJson;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// What a machine of a cluster gives to a new one, and what a [Backup] has.
///
/// - Shape: `docs/internals/protocol.md`, "Joining".
///
/// @param cluster its id, which follows from the hash's prefix and suffix
/// @param clusterFile the text of `cluster.toml`
/// @param authorities the text of `ca.pem`; empty in the backup of a machine that is in no cluster
/// @param names for the machine's certificate
/// @param acceptPlain whether clients may use plain HTTP
/// @param layout the cluster's record, with the rings
public record JoinResponse(
    String cluster,
    Secret clusterFile,
    String authorities,
    Secret authorityKey,
    List<String> names,
    boolean acceptPlain,
    HomeEncryption encryption,
    Layout layout) {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /// The record, which grows as a JSON string, and some small files.
  static final int MAX_BYTES = 2 * LayoutFormat.MAX_BYTES + 12 * MAX_FILE_BYTES;

  private static final int VERSION = 1;

  public static JoinResponse from(Home home) throws IOException {
    LayoutFile record = new LayoutFile(home.rings());
    return new JoinResponse(
        home.machine().cluster(),
        new Secret(TextFile.read(home.clusterFile(), MAX_FILE_BYTES)),
        home.hasAuthority() ? TextFile.read(home.authority(), MAX_FILE_BYTES) : "",
        new Secret(home.hasAuthority() ? Authority.of(home).keyPem() : ""),
        new MachineCertificate(home, InstantSource.system()).names(),
        home.machine().network().https() != Network.Https.REQUIRED,
        HomeEncryption.of(home),
        record.read().orElseThrow(() -> new NoSuchFileException(record.path().toString())));
  }

  /// Writes it into a home that has no machine yet. It can be repeated.
  ///
  /// @throws UserMistake if the secrets of another cluster are there, or if this machine would
  ///     look for objects in other places than the cluster
  public void storeIn(Home home) throws IOException {
    if (!Files.notExists(home.clusterFile()) && !hasSameKey(home)) {
      throw new UserMistake(
          "%s has the secrets of another cluster: move it away, or name another home with --home"
              .formatted(home.clusterFile()));
    }
    encryption.storeIn(home);
    storeAuthority(home);
    new LayoutFile(home.rings()).install(layout);
    home.write(home.clusterFile(), clusterFile.reveal());
    if (!ServerFiles.clusterId(home.clusterFile()).equals(cluster)) {
      throw new UserMistake(
          "a variable sets hash_prefix or hash_suffix only here, or only on the other machine: give"
              + " both the same, and repeat this command");
    }
  }

  /// Gives a home of this cluster the secrets that it lacks, and replaces none.
  public void complete(Home home) throws IOException {
    if (Files.notExists(home.clusterFile())) {
      home.makeDirectories();
      home.write(home.clusterFile(), clusterFile.reveal());
    }
    encryption.complete(home);
    if (!home.hasAuthority()) {
      storeAuthority(home);
    }
  }

  /// For the clients of a new machine.
  public Network.Https https() {
    if (authorities.isEmpty()) {
      return Network.Https.OFF;
    }
    return acceptPlain ? Network.Https.OFFERED : Network.Https.REQUIRED;
  }

  private void storeAuthority(Home home) throws IOException {
    if (!authorities.isEmpty()) {
      Authority.save(home, authorities, authorityKey.reveal());
      new MachineCertificate(home, InstantSource.system()).addNames(names);
    }
  }

  private boolean hasSameKey(Home home) throws IOException {
    if (authorities.isEmpty()) {
      return ServerFiles.clusterId(home.clusterFile()).equals(cluster);
    }
    return home.hasAuthority() && Authority.of(home).keyPem().equals(authorityKey.reveal());
  }

  private record Head(int version) {}

  /// A backup from before encryption lacks `encryption` and `master_keys`: there is none.
  private record Fields(
      int version,
      String cluster,
      String clusterFile,
      String authorities,
      String authorityKey,
      boolean acceptPlain,
      @OrEmpty String encryption,
      @OrEmpty String masterKeys,
      String layout,
      List<String> names) {}

  public byte[] toJson() {
    return Json.bytes(
        new Fields(
            VERSION,
            cluster,
            clusterFile.reveal(),
            authorities,
            authorityKey.reveal(),
            acceptPlain,
            encryption.settings().reveal(),
            encryption.keys().reveal(),
            new String(LayoutFormat.write(layout), UTF_8),
            names));
  }

  /// @throws IllegalArgumentException whose message has nothing of the secrets
  public static JoinResponse parse(byte[] json) {
    Fields sent = fields(json);
    return new JoinResponse(
        sent.cluster(),
        new Secret(sent.clusterFile()),
        sent.authorities(),
        new Secret(sent.authorityKey()),
        sent.names(),
        sent.acceptPlain(),
        new HomeEncryption(new Secret(sent.encryption()), new Secret(sent.masterKeys())),
        LayoutFormat.read(sent.layout().getBytes(UTF_8)));
  }

  private static Fields fields(byte[] json) {
    try {
      JsonNode root = Json.MAPPER.readTree(json);
      if (StrictJson.read(root, Head.class).version() != VERSION) {
        throw new IllegalArgumentException("it runs a later version of Martlet: install that here");
      }
      return StrictJson.read(root, Fields.class);
    } catch (JacksonException | StrictJson.WrongField e) {
      // Jackson's message may quote the text.
      throw new IllegalArgumentException("its response is not understood");
    }
  }
}
