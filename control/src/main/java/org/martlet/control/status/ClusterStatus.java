package org.martlet.control.status;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.control.recon.ClientFigures;

/// The state of a cluster at one moment.
///
/// - Shape: as JSON (`docs/reference/status.md`), with the names of the components in snake case.
///   Components are added, not changed or removed, as long as `format` stays.
///
/// @param format the format of this record: 1
/// @param time the moment
/// @param healthy whether there are no warnings except notes
/// @param warnings the gravest first
/// @param nodes server processes, and addresses without an answer
/// @param proxies that the cluster's file names
/// @param devices of the object and fragment rings
/// @param listingDevices of the container and account rings
/// @param replication one for each device and ring
/// @param jobs those that are not complete, paused services, and what happens to dead disks
public record ClusterStatus(
    int format,
    String time,
    boolean healthy,
    List<Warning> warnings,
    List<Node> nodes,
    List<Proxy> proxies,
    List<Device> devices,
    List<ListingDevice> listingDevices,
    List<RingState> rings,
    List<Pass> replication,
    List<Repairs> repairs,
    List<Service> services,
    Outbox outbox,
    Capacity capacity,
    Copies copies,
    Remaining remaining,
    Reads consistency,
    List<Erasure> erasure,
    List<JobSurvey.Line> jobs,
    MirrorOverview mirrors) {
  static final int FORMAT = 1;

  /// All processes: nodes, then proxies.
  public List<Node> processes() {
    return Stream.concat(nodes.stream(), proxies.stream().map(Proxy::node)).toList();
  }

  /// How serious a warning is.
  public enum Level {
    /// Data or service is at risk.
    CRITICAL,
    /// Something needs attention.
    WARNING,
    /// Worth knowing; the cluster is well.
    NOTE
  }

  /// @param about nodes or devices
  /// @param problem as a text
  /// @param advice what to do
  /// @param command does so, on any machine with the rings; null if no single command can
  /// @param localCommand completes the advice, on the machine that has the problem; or null
  public record Warning(
      Problem kind,
      Level level,
      String about,
      String problem,
      String advice,
      @Nullable String command,
      @Nullable String localCommand) {}

  /// @param address the first of its addresses
  /// @param services with their ports: `object 6200`
  /// @param fault why it does not answer; null if it does
  /// @param ready whether it accepts requests; null if unknown
  /// @param clockSeconds how far its clock is ahead of this machine's
  public record Node(
      String address,
      List<String> services,
      boolean reachable,
      @Nullable String fault,
      @Nullable String version,
      @Nullable Long uptimeSeconds,
      @Nullable Boolean ready,
      @Nullable Double clockSeconds) {
    /// The addresses of all its services.
    List<String> addresses() {
      String host = address.substring(0, address.lastIndexOf(':') + 1);
      return services.stream()
          .map(service -> host + service.substring(service.indexOf(' ') + 1))
          .toList();
    }
  }

  /// @param instance identifies the process; empty if unknown
  /// @param clients the requests since its start; null if unknown
  public record Proxy(@JsonUnwrapped Node node, String instance, @Nullable ClientFigures clients) {}

  /// @param state `online`, `low_space`, `full`, `hung`, `offline`, `closed`, `refused`,
  ///     `no_answer`, `not_mounted`, `missing` (its server does not know it), `unknown` (its server
  ///     does not answer)
  /// @param reason as a text; null if unknown
  /// @param disk null if unknown
  /// @param errors failed operations of the device since its server's start
  /// @param waiting requests that wait for a thread of the device
  /// @param queued changes that wait for their commit
  /// @param syncMillis the mean time for a sync of a file since its server's start
  /// @param syncMaxMillis the longest sync of the last minutes
  /// @param lastAudit when everything on it was last verified; null for never
  /// @param lastPass when it was last compared with all its peers; null for never
  public record Device(
      String node,
      String device,
      int region,
      int zone,
      double weight,
      String state,
      @Nullable String reason,
      @Nullable DiskSize disk,
      long objects,
      long bytes,
      long tombstones,
      long writtenBytes,
      long quarantined,
      long quarantineBytes,
      long errors,
      long waiting,
      long queued,
      @Nullable Double syncMillis,
      @Nullable Double syncMaxMillis,
      @Nullable String lastAudit,
      @Nullable String lastPass,
      List<String> auditAlarms) {}

  /// @param fileSystem identifies the file system on its node
  public record DiskSize(
      long sizeBytes, long usedBytes, long freeBytes, double fill, String fileSystem) {}

  /// @param service that of its ring: `container` or `account`
  /// @param movedAside the number of corrupt databases that were moved aside
  public record ListingDevice(
      String node,
      String device,
      String service,
      String state,
      @Nullable String reason,
      long movedAside) {}

  /// @param version the newest one on any server
  /// @param lagging servers with another one
  /// @param settled whether all data is where this version places it, as far as servers report
  /// @param here the version in this machine's file
  /// @param differsHere whether this machine's file differs from that of most servers with the same
  ///     version
  public record RingState(
      String ring,
      long version,
      long here,
      boolean settled,
      List<Lag> lagging,
      boolean differsHere) {}

  /// @param version -1 if it does not know the ring
  /// @param differs whether it has another ring of the same version
  public record Lag(String node, long version, boolean differs) {}

  /// Replication of one device with one ring.
  ///
  /// @param waiting the reasons why it does not continue
  /// @param peersDown devices that are left out until they answer
  /// @param faults of the last pass
  public record Pass(
      String node,
      String device,
      String ring,
      long number,
      String phase,
      long done,
      long left,
      @Nullable Long etaSeconds,
      long bytesPerSecond,
      long movedObjects,
      long movedBytes,
      long handoffPartitions,
      long handoffsKept,
      long handoffsHeld,
      long tombstonesKept,
      @Nullable String lastComplete,
      List<String> waiting,
      List<PeerDown> peersDown,
      List<PeerFault> faults) {}

  /// @param peer `address/device`
  /// @param address its address for replication
  /// @param since null if unknown
  public record PeerDown(String peer, String address, @Nullable String since, String fault) {}

  /// @param peer `address/device`
  /// @param last the last fault as a text
  public record PeerFault(String peer, String last) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static PeerFault parse(String text) {
      String[] parts = text.split(": ", 2);
      return new PeerFault(parts[0], parts.length == 2 ? parts[1] : "");
    }

    @JsonValue
    String text() {
      return peer + ": " + last;
    }
  }

  /// @param lost damaged records of which no device had a good copy
  public record Repairs(
      String node, String device, long queued, long done, long dropped, long lost) {}

  /// The expirer, the reaper of accounts, the reconciler of policies, the remover of segments, of
  /// one node.
  public record Service(
      String node,
      String service,
      long done,
      long left,
      long errors,
      boolean running,
      @Nullable String lastPass,
      @Nullable String lastError) {}

  /// Due listing updates.
  ///
  /// @param queued in memory
  /// @param due delayed ones, as of the last passes over them
  /// @param oldestSeconds the age of the oldest delayed one
  public record Outbox(long queued, long due, double oldestSeconds) {}

  /// @param rawBytes of all file systems that report their size
  /// @param complete whether all devices do
  /// @param used what the used bytes are; null if that was not looked into
  public record Capacity(
      long rawBytes,
      long usedBytes,
      long freeBytes,
      boolean complete,
      List<PolicyCapacity> policies,
      ObjectCounts objects,
      @Nullable UsedSpace used) {
    /// @param current see [ObjectCounts#current]
    Capacity with(UsedSpace space, @Nullable Long current) {
      ObjectCounts counts = new ObjectCounts(current, objects.stored(), objects.internal());
      return new Capacity(rawBytes, usedBytes, freeBytes, complete, policies, counts, space);
    }
  }

  /// What the cluster stores, each counted once. Devices count all of these alike.
  ///
  /// @param current the objects that listings show; null if the accounts were not asked
  /// @param stored these, their earlier versions, and the parts and records of multipart uploads
  /// @param internal what the cluster keeps for itself, such as users and keys
  public record ObjectCounts(@Nullable Long current, long stored, long internal) {}

  /// The space for one policy, if it alone gets all new data.
  ///
  /// @param storedBytes of objects, with each copy counted once, as far as devices report
  /// @param usableBytes how much can be stored before the first device is full; null if a device
  ///     does not report its space
  /// @param firstFull the device that sets the limit; null if there is none
  /// @param erasure its scheme; the usable space then is that for large objects
  /// @param codedBytes the part of the stored bytes that lies apart from its records
  public record PolicyCapacity(
      int policy,
      String name,
      double replicas,
      long objects,
      long storedBytes,
      @Nullable Long usableBytes,
      @Nullable String firstFull,
      @Nullable String erasure,
      long codedBytes) {}

  /// The copies of objects that are online, where the rings place them.
  ///
  /// @param now how many there are, as a text
  /// @param later how many are left if one more machine stops, as a text; may be empty
  /// @param checked whether all servers have compared their data since it was last moved; otherwise
  ///     some copies may still be on their way
  public record Copies(String now, String later, boolean checked, List<PolicyCopies> policies) {}

  /// @param online how many partitions have 0, 1, 2 … copies online
  /// @param machine the one whose loss would be the worst; null if no copy is online
  /// @param afterStop the same as `online` after that machine has stopped
  /// @param full how many partitions take no objects, because their disks lack space
  public record PolicyCopies(
      int policy,
      String name,
      List<Long> online,
      @Nullable String machine,
      List<Long> afterStop,
      long full) {}

  /// What reads see.
  ///
  /// @param current whether every read sees every acknowledged write, as far as servers report
  /// @param olderServers always empty; the field stays for programs that read it
  /// @param withoutMajority when a proxy last went on without a majority; null if replication has
  ///     caught up since
  public record Reads(
      boolean current,
      List<String> olderServers,
      @Nullable String withoutMajority,
      List<PolicyConsistency> policies) {}

  /// @param consistency `strong` or `available`
  public record PolicyConsistency(int policy, String name, String consistency) {}

  /// Data that has to move to other devices.
  ///
  /// @param text how much there is and how long it takes
  /// @param done partitions that the present passes have moved
  /// @param left partitions that still have to move
  /// @param etaSeconds the time left; null if there is no basis for an estimate
  public record Remaining(String text, long done, long left, @Nullable Long etaSeconds) {}
}
