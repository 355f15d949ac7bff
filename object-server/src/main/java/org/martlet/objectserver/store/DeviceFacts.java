package org.martlet.objectserver.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// Describes a device and its content for operators.
///
/// - Shape: as JSON (`docs/internals/protocol/monitoring.md`), with the names of the components.
///
/// @param device its identity
/// @param cluster the cluster that it belongs to
/// @param format the format of everything in its directory
/// @param status its condition; `not served` if no server has it open
/// @param index null if it cannot be used
/// @param volumes by number
/// @param policies the content by storage policy
/// @param quarantine damaged and old files, until they are removed after some time
/// @param compaction null if no server has it open
/// @param opening the findings of the server when it opened the device; null if no server has it
///     open
/// @param problems problems that the operator has to solve; empty if there are none
/// @param remarks other things that the operator should know
public record DeviceFacts(
    String device,
    String cluster,
    int format,
    String status,
    @Nullable Space space,
    Log log,
    @Nullable Index index,
    List<Volume> volumes,
    @Nullable Blobs blobs,
    List<Policy> policies,
    @Nullable Due due,
    List<Quarantined> quarantine,
    @Nullable Audit audit,
    @Nullable Compaction compaction,
    @Nullable Opening opening,
    List<String> problems,
    List<String> remarks) {

  /// Bytes of the file system.
  ///
  /// @param reserve with fewer free bytes, the device refuses changes that add data
  /// @param reserveHard with fewer free bytes, the device refuses all changes
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Space(long total, long usable, long reserve, long reserveHard) {}

  /// The length of the log, and how much of it is in the index.
  ///
  /// @param volume the newest; 0 for none
  /// @param end where its records end
  /// @param epoch the last start of the device that wrote anything
  /// @param indexedVolume the volume up to which the index is complete; 0 if there is none
  /// @param indexedEnd the offset in that volume
  /// @param recordsBehind records that are not in the index: the next start replays them
  /// @param tornBytes bytes that a crash left behind the last record: the next start cuts them off
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Log(
      int volume,
      long end,
      int epoch,
      int indexedVolume,
      long indexedEnd,
      long recordsBehind,
      long tornBytes) {}

  /// The database with the place of every object.
  ///
  /// @param bytes the size of its files
  /// @param leafBits see `docs/internals/disk-format.md`
  /// @param rebuildPending whether the next start rebuilds it
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Index(long bytes, int leafBits, boolean rebuildPending) {}

  /// A file of the log.
  ///
  /// @param live bytes of records that are in use; -1 if unknown
  /// @param dead bytes of all other records; -1 if unknown
  /// @param created in ticks of 10 µs
  /// @param current whether new records are written to this volume
  public record Volume(
      int number, String file, long size, long live, long dead, long created, boolean current) {
    /// The share of garbage in its bytes; 0 if unknown.
    public double garbageShare() {
      return live < 0 || live + dead == 0 ? 0 : (double) dead / (live + dead);
    }
  }

  /// Bodies in files of their own.
  ///
  /// @param files how many files there are
  /// @param referenced how many belong to objects; -1 if unknown
  /// @param bytes the size of those bodies; -1 if unknown
  public record Blobs(long files, long referenced, long bytes) {}

  /// The device's content in one storage policy.
  public record Policy(int policy, long objects, long bytes, long tombstones, long fragments) {}

  /// Listing updates that were not delivered.
  ///
  /// @param marks counted
  /// @param more whether there are more than were counted
  public record Due(long marks, boolean more) {}

  /// Something in `quarantine/`.
  ///
  /// @param bytes its size; -1 if unknown
  /// @param what a description for people
  public record Quarantined(String name, long bytes, String what) {}

  /// The audit, which verifies all stored data.
  ///
  /// @param volume the last verified volume of the current pass; 0 for none
  /// @param blob the last verified blob of the current pass, in hexadecimal; empty for none
  /// @param verifiedBytes in the current pass
  /// @param damaged damaged objects that were found in the current pass
  /// @param passes how many passes have finished
  /// @param finishedMillis the end of the last one, since 1970; 0 for never
  /// @param damagedSinceOpen -1 if no server has the device open
  /// @param unreadableSinceOpen -1 if no server has the device open
  /// @param alarms how the index contradicted itself at the end of the last pass
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Audit(
      int volume,
      String blob,
      long verifiedBytes,
      int damaged,
      long passes,
      long finishedMillis,
      long damagedSinceOpen,
      long unreadableSinceOpen,
      List<String> alarms) {}

  /// Compaction, which frees the space of garbage, since the device was opened.
  ///
  /// @param volume the volume that is being rewritten; 0 for none
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Compaction(
      int volume,
      long volumeBytes,
      long movedBytes,
      long freedBytes,
      long removedVolumes,
      int failedVolumes) {}

  /// What happened when the device was opened.
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Opening(
      boolean indexRebuilt, long records, long cutBytes, long damagedBytes, long sweptBlobs) {}

  /// Whether there are no problems for the operator to solve.
  @JsonProperty("sound")
  public boolean isSound() {
    return problems.isEmpty();
  }
}
