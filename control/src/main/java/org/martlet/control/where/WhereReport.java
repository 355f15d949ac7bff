package org.martlet.control.where;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fsck.FsckFinding;

/// The result of `martlet where`.
///
/// - Shape: as JSON (`docs/reference/status.md`), with the names of the components in snake case.
///   Components are added, not changed or removed, as long as `format` stays.
///
/// @param format the format of this record: 1
/// @param kind `object`, `container` or `account`
/// @param policy of an object; null for others
/// @param healthy whether nothing needs attention
/// @param notFound whether there is no such name, as opposed to one that has lost its replicas
/// @param verdict the explanation as text
/// @param copies of an object; empty for others
/// @param listings of a container or account; empty for an object
/// @param rows of the object in its container's listings, or of the container in its account's
/// @param body null unless the object's body is in fragments
/// @param content null unless the object is made of parts or segments
public record WhereReport(
    int format,
    String path,
    String kind,
    @Nullable Integer policy,
    String hash,
    String ring,
    long ringVersion,
    int partition,
    boolean healthy,
    boolean notFound,
    List<String> verdict,
    List<Copy> copies,
    List<Listing> listings,
    List<Row> rows,
    @Nullable Body body,
    @Nullable Content content) {
  static final int FORMAT = 1;

  /// Whether any device has, had or lists something of that name.
  boolean hasTrace() {
    return states().anyMatch(state -> !state.equals("absent") && !state.equals("unknown"))
        || rows.stream().anyMatch(row -> Boolean.TRUE.equals(row.listed()));
  }

  boolean allAnswered() {
    return states().noneMatch("unknown"::equals)
        && rows.stream().allMatch(row -> row.listed() != null);
  }

  private Stream<String> states() {
    return Stream.concat(copies.stream().map(Copy::state), listings.stream().map(Listing::state));
  }

  /// The same, where the verdict is that there is no such thing.
  WhereReport notFound(List<String> why) {
    return new WhereReport(
        format,
        path,
        kind,
        policy,
        hash,
        ring,
        ringVersion,
        partition,
        false,
        true,
        why,
        copies,
        listings,
        rows,
        body,
        content);
  }

  /// The parts or segments of a large object.
  ///
  /// @param size of all of them; null if the manifest cannot be read now
  /// @param verified how many had their checksums verified
  /// @param skipped how many more there are, for which the time was too short
  /// @param trouble as `martlet fsck` calls it; null if there is none
  public record Content(
      @Nullable Long size, long verified, long skipped, FsckFinding.@Nullable Kind trouble) {}

  /// A device that was asked.
  ///
  /// @param role `primary 0`, `handoff`, `old primary`, `other`
  public record Place(String role, String node, String device, int region, int zone) {
    boolean isPrimary() {
      return role.startsWith("primary");
    }

    String name() {
      return node + " " + device;
    }
  }

  /// The state of an object on a device.
  ///
  /// @param state `live`, `deleted` (a tombstone), `gone` (given away, reclaimed or quarantined),
  ///     `absent`, `unknown` (it does not answer)
  /// @param fault why it does not answer
  /// @param clocks null if it has neither object nor tombstone
  /// @param newest whether all its clocks are the newest that were found
  /// @param sound whether every checksum is right; null if there is nothing to check
  /// @param damage the failed checks
  /// @param kept the place of the body
  /// @param listedOtherwise whether its rows have another size and ETag (large objects)
  /// @param dueListings the container replicas that still need an update
  /// @param form null if there is no body
  public record Copy(
      Place place,
      String state,
      @Nullable String fault,
      @Nullable Clocks clocks,
      boolean newest,
      @Nullable Boolean sound,
      List<String> damage,
      @Nullable Long size,
      @Nullable String etag,
      @Nullable String contentType,
      @Nullable String kept,
      boolean listedOtherwise,
      List<Integer> dueListings,
      @Nullable Form form) {}

  /// How a device stores a write.
  ///
  /// @param etag the stored one, which orders the forms of one write
  /// @param storageClass null for `STANDARD`
  /// @param coded the text that describes a body in fragments
  /// @param manifest whether the object is made of parts or segments
  public record Form(
      String etag, @Nullable String storageClass, @Nullable String coded, boolean manifest) {}

  /// A body in fragments.
  ///
  /// @param needed so many fragments give the body; 1 if they are whole copies
  /// @param fragments one for each that was found, and for each device that has none
  public record Body(
      String id,
      int policy,
      String ring,
      int partition,
      int needed,
      long fragmentBytes,
      List<Fragment> fragments) {}

  /// @param home the index that the device should have; null if it is no primary
  /// @param index null if it has no fragment, or does not answer
  /// @param fault why it does not answer
  /// @param damage the failed checks
  public record Fragment(
      Place place,
      @Nullable Integer home,
      @Nullable Integer index,
      @Nullable String fault,
      List<String> damage,
      @Nullable String kept) {
    public boolean verified() {
      return index != null && fault == null && damage.isEmpty();
    }

    boolean atHome() {
      return index != null && index.equals(home);
    }
  }

  /// Timestamps in Swift's internal form.
  public record Clocks(String data, String contentType, String metadata) {}

  /// The state of a container or account on a device.
  ///
  /// @param state `live`, `deleted`, `absent`, `unknown`
  /// @param agrees whether its clocks and counts are those of the primary with the latest change
  public record Listing(
      Place place,
      String state,
      @Nullable String fault,
      long objects,
      long bytes,
      @Nullable Long containers,
      @Nullable Integer policy,
      @Nullable String put,
      @Nullable String deleted,
      @Nullable String changed,
      boolean agrees) {}

  /// A row of a listing.
  ///
  /// @param listed whether there is one; null if the device does not answer
  /// @param agrees whether it fits the newest state
  public record Row(
      Place place,
      @Nullable String fault,
      @Nullable Boolean listed,
      @Nullable Long size,
      @Nullable String etag,
      @Nullable Long objects,
      boolean agrees) {}
}
