package org.martlet.common.recon;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Lenient;
import org.martlet.common.json.OrEmpty;

/// The devices of an object, container or account server.
public record DevicesReport(List<Device> devices) {
  public static final String PATH = "/recon/martlet/devices";

  public Optional<Device> device(String name) {
    return devices.stream().filter(one -> one.device().equals(name)).findFirst();
  }

  /// Whether a device was too slow for this report. It may hang, or only be busy.
  public boolean lacksAnswers() {
    return devices.stream().anyMatch(one -> one.state().equals("no_answer"));
  }

  /// @param reason why it does not work normally, if that is known
  /// @param filling whether a device of listings has no vote yet; absent for one of objects
  /// @param lastState of a device that does not answer
  /// @param waiting requests that wait for one of its threads
  /// @param movedAside corrupt databases of listings
  /// @param closed containers whose settings are lost; absent means none
  /// @param store of an open device of objects
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Device(
      String device,
      String state,
      @Nullable String reason,
      @Nullable Boolean filling,
      @Nullable String lastState,
      @Nullable Long waiting,
      @Nullable Long movedAside,
      @Nullable Long closed,
      @JsonUnwrapped @Nullable Store store) {
    /// The state of listings that were lost, and are not rebuilt yet.
    public static final String REBUILDING = "rebuilding";

    private static final Set<String> SERVING = Set.of("online", "low_space", "full");
    private static final Store NO_STORE = Lenient.nothing(Store.class);

    public boolean serves() {
      return SERVING.contains(state);
    }

    /// All zero without a store.
    public Store stored() {
      return requireNonNullElse(store, NO_STORE);
    }

    public Held held(int policy) {
      return stored().policies().getOrDefault(Integer.toString(policy), Held.NOTHING);
    }

    public boolean votesOnListings() {
      return !requireNonNullElse(filling, false);
    }

    /// Returns true for a device that is not open, too, because nothing is known about its data.
    public boolean votesIn(int policy) {
      List<Integer> policies = stored().votesIn();
      return policies == null || policies.contains(policy);
    }
  }

  /// @param format on disk
  /// @param faults by `operation.kind`
  /// @param quarantined objects, since the server's start
  /// @param queued changes that wait for their commit
  /// @param lastPass when it was last compared with all peers; or `never`, or why that is unknown
  /// @param policies by index
  /// @param latency by operation
  /// @param reserveBytes the free space that bodies do not get; absent means none
  public record Store(
      int format,
      Map<String, Long> faults,
      long quarantined,
      QuarantineReport quarantine,
      long queued,
      Repairs repairs,
      String lastPass,
      Map<String, Held> policies,
      @Nullable List<Integer> votesIn,
      Map<String, Latency> latency,
      VolumesReport volumes,
      WrittenReport written,
      CompactionReport compaction,
      AuditReport audit,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty long reserveBytes) {}

  /// @param losses how many loss records the device has; absent means none
  public record Repairs(
      long waiting,
      long dropped,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty long losses) {}

  /// What a device has of one policy.
  ///
  /// @param fragmentBytes a part of the bytes
  public record Held(
      long objects, long bytes, long tombstones, long fragments, long fragmentBytes) {
    static final Held NOTHING = new Held(0, 0, 0, 0, 0);

    public long replicatedBytes() {
      return Math.max(0, bytes - fragmentBytes);
    }
  }

  /// `maxSeconds` covers the last minutes, the others the time since the server's start.
  public record Latency(long count, double seconds, double maxSeconds) {}
}
