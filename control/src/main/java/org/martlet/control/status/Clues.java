package org.martlet.control.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.settings.MachineSettings;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.keystore.KeyWatch;
import org.martlet.storageservice.seal.SealCheck;

/// What a survey has learnt beyond the figures of a [ClusterStatus]. It tells causes apart.
///
/// @param barriers by the address of a process
/// @param directories by `address device`, as far as servers tell
/// @param withoutVote devices, as `address device`, that do not count towards majorities yet
/// @param keys by the address of a proxy, as far as proxies tell
/// @param together the devices of each file system that has several replicas of one object
/// @param pending the changes that wait for `martlet cluster apply`
/// @param oldestImport of those that are open
/// @param keptParts by the address of a process
/// @param leaps how far the clocks in doubt are ahead of the expected time, by machine
/// @param settings of the machines that tell them
/// @param seals what each proxy cannot unseal, by its address
public record Clues(
    List<Silence> silences,
    Map<String, Barrier> barriers,
    Map<String, Directory> directories,
    Set<String> withoutVote,
    Map<String, KeyWatch.Report> keys,
    List<List<ClusterStatus.Device>> together,
    List<String> pending,
    Remedies remedies,
    Optional<Hold> oldestImport,
    Map<String, ReplicationReport.KeptParts> keptParts,
    Map<String, Duration> leaps,
    Damage damage,
    MachineSettings settings,
    Map<String, List<SealCheck.Finding>> seals) {

  /// Information that a server fails to give although it answers other requests.
  ///
  /// @param fault the reason as a text
  public record Silence(String node, Of of, String fault) {
    /// The kinds of information.
    public enum Of {
      DEVICES("the state of its devices"),
      RINGS("which rings it has"),
      LISTING_UPDATES("which listing updates are due"),
      REPLICATION("how repair is doing");

      private final String words;

      Of(String words) {
        this.words = words;
      }

      String words() {
        return words;
      }
    }
  }

  /// What keeps this machine from a server that runs.
  public enum Barrier {
    /// This machine does not accept the server's certificate.
    CERTIFICATE,
    /// The server does not accept this machine's signature: the secrets or the clocks differ.
    SIGNATURE,
    /// The server speaks another generation of the protocol than this command.
    GENERATION
  }

  /// Where a disk is mounted on its machine.
  ///
  /// @param isEmpty whether no device is there
  /// @param fast the drive with its index or its listings, if that is another one
  public record Directory(String path, boolean isEmpty, Optional<NodeReport.FastDrive> fast) {
    public Directory(String path, boolean isEmpty) {
      this(path, isEmpty, Optional.empty());
    }

    static final Directory UNKNOWN = new Directory("DIR", false);
  }
}
