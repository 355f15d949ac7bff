package org.martlet.common.recon;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.ring.Departure;

/// The background work of a storage process.
///
/// Reads drop previous rings, and fragments are deleted, on its word. Whoever decides such things
/// reads it with `Json`, which refuses a report that lacks a field.
///
/// @param rings by name
/// @param holdings one for each device and ring
/// @param waitingPartBytes of parts that are about to be removed
public record ReplicationReport(
    boolean paused,
    Map<String, RingState> rings,
    List<Holding> holdings,
    List<Fragments> fragments,
    List<RepairStatus> repairs,
    List<Service> services,
    long waitingPartBytes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable KeptParts keptParts) {
  public static final String PATH = "/recon/martlet/replication";

  /// Asks for a report whose lists are empty.
  public static final String ONLY_RINGS = PATH + "?only=rings";

  /// Asks for [#notable].
  public static final String ONLY_NOTABLE = PATH + "?only=notable";

  /// Without the holdings that have nothing to tell. Of those, the one of each ring stays whose
  /// last complete pass is the oldest.
  public ReplicationReport notable() {
    List<Holding> kept = new ArrayList<>();
    Map<String, Holding> oldest = new TreeMap<>();
    for (Holding holding : holdings) {
      if (holding.isQuiet()) {
        oldest.merge(
            holding.space(),
            holding,
            BinaryOperator.minBy(
                Comparator.comparing(
                    one -> requireNonNullElse(one.pass().lastComplete(), Instant.EPOCH))));
      } else {
        kept.add(holding);
      }
    }
    kept.addAll(oldest.values());
    return new ReplicationReport(
        paused, rings, kept, fragments, repairs, services, waitingPartBytes, keptParts);
  }

  /// Without the texts that can name accounts, buckets and objects.
  public ReplicationReport withoutNames() {
    List<Service> nameless =
        services.stream()
            .map(s -> new Service(s.service, s.done, s.left, s.errors, s.running, s.lastPass, null))
            .toList();
    KeptParts counted = keptParts == null ? null : new KeptParts(keptParts.uploads, "");
    return new ReplicationReport(
        paused, rings, holdings, fragments, repairs, nameless, waitingPartBytes, counted);
  }

  /// A server that does not know a ring has done nothing by it.
  public RingState ring(String name) {
    return rings.getOrDefault(
        name, new RingState(-1, List.of(), List.of(), false, false, false, 0, Map.of()));
  }

  /// @param settled whether all data of the process is where this version places it
  /// @param complete whether it has also compared its data with all peers
  /// @param newcomers whether a device may count only together with a previous ring
  /// @param previous how many previous rings the process keeps; absent means none
  /// @param held by device, the partitions with old records that no primary knows, if nothing else
  ///     keeps the process from being complete; absent means none
  public record RingState(
      long version,
      List<Departed> departed,
      List<Server> formerServers,
      boolean settled,
      boolean complete,
      boolean newcomers,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty int previous,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @OrEmpty Map<String, List<Integer>> held) {}

  /// A [Departure], at milliseconds since 1970.
  public record Departed(long at, List<String> devices, String ip, int port, double share) {
    public static Departed of(Departure one) {
      return new Departed(
          one.at().toEpochMilli(), one.devices(), one.ip(), one.port(), one.share());
    }

    /// @throws IllegalArgumentException if it is none
    public Departure departure() {
      return new Departure(ip, port, devices, Instant.ofEpochMilli(at), share);
    }
  }

  /// An address for replication.
  public record Server(String ip, int port) {}

  /// @param space the name of the ring
  public record Holding(
      String space,
      String device,
      Pass pass,
      Moved moved,
      Backlog backlog,
      Handover ring,
      List<PeerFault> faults) {

    private boolean isQuiet() {
      return pass.number() > 0
          && pass.waiting().isEmpty()
          && pass.peersDown().isEmpty()
          && faults.isEmpty()
          && backlog.handoffPartitions() == 0
          && backlog.handoffsHeld() == 0;
    }
  }

  public record Pass(
      long number,
      String phase,
      long done,
      long left,
      @Nullable Long etaSeconds,
      @Nullable Instant lastComplete,
      List<String> waiting,
      List<PeerDown> peersDown) {}

  /// A device that does not answer to replication.
  ///
  /// @param peer the device, with its address for clients
  /// @param address its address for replication
  /// @param fault as a text
  public record PeerDown(String peer, String address, Instant since, String fault) {
    /// The reason as a text, with the address that does not answer.
    public String reason() {
      return peer.startsWith(address + "/")
          ? peer + " does not answer"
          : peer + " does not answer to replication, at " + address;
    }
  }

  public record Moved(long objects, long bytes, long bytesPerSecond) {}

  /// @param handoffPartitions how many partitions have data here that belongs elsewhere
  /// @param handoffsKept records that wait for a primary, its ring, or a listing
  /// @param handoffsHeld records past the reclaim age that no primary knows: they are not pushed
  /// @param tombstonesKept tombstones past the reclaim age that stay because there was no clean
  ///     comparison with every primary
  public record Backlog(
      int handoffPartitions, long handoffsKept, long handoffsHeld, long tombstonesKept) {}

  /// How far one device is with the ring of its pass.
  ///
  /// @param delivered whether only a silent minority of primaries lacks what it hands over
  public record Handover(long version, boolean settled, boolean delivered) {}

  /// The repair of one device's fragments in one policy.
  ///
  /// @param bodies how many there are, by their number of fragments
  /// @param unreached the primaries that this count has missed
  /// @param filled whether the device has all fragments that the others could give
  public record Fragments(
      String device,
      int policy,
      String space,
      int needed,
      int total,
      SortedMap<Integer, Long> bodies,
      List<String> unreached,
      boolean filled,
      long done,
      long left,
      @Nullable Long etaSeconds,
      long copied,
      long rebuilt,
      long handedOver) {}

  /// @param last as a text
  public record PeerFault(String peer, long count, String last) {}

  /// The single repairs of one device.
  ///
  /// @param queued repairs that wait for their first or another attempt
  /// @param done how many were finished since the start
  /// @param dropped how many did not fit into the queue; a pass finds the same records
  /// @param lost damaged records of which no primary had a good copy
  /// @param recorded how many of those have left a record in their place; absent means none
  public record RepairStatus(
      String device,
      int queued,
      long done,
      long dropped,
      long lost,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty long recorded) {}

  public record Service(
      String service,
      long done,
      long left,
      long errors,
      boolean running,
      @Nullable Instant lastPass,
      @Nullable String lastError) {}

  /// Parts that objects use although their ledgers had given them up.
  ///
  /// @param uploads how many were found since the start
  /// @param last the path of the last such object, percent-encoded
  public record KeptParts(long uploads, String last) {}
}
