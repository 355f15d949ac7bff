package org.martlet.common.protocol;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// Describes one object on a device, for operators.
///
/// - Shape: as JSON (`docs/internals/protocol/monitoring.md`), with the names of the components;
///   numbers that may be too large for a double are text.
///
/// @param device its identity
/// @param record the newest record of the object; null if there is none
/// @param clocks null if the device has neither object nor tombstone
/// @param content null if there is no body, or its description is damaged
/// @param body null if there is none
/// @param leaf the digest that covers the object; null if unknown
/// @param checks the results of all checks
/// @param remarks other things that the operator should know
public record ObjectFacts(
    String device,
    State state,
    @Nullable LogRecord record,
    @Nullable Clocks clocks,
    @Nullable Content content,
    @Nullable Body body,
    @Nullable Leaf leaf,
    List<Check> checks,
    List<String> remarks) {
  public ObjectFacts {
    checks = List.copyOf(checks);
    remarks = List.copyOf(remarks);
  }

  /// The state of the object on this device, by its newest record.
  public enum State {
    /// There is a body.
    LIVE,
    /// A tombstone: it was deleted.
    DELETED,
    /// The object was given away, reclaimed or quarantined; the record's kind says which.
    GONE,
    /// The device has never had the object.
    ABSENT
  }

  /// A log record.
  ///
  /// @param kind as in `docs/internals/disk-format.md`; `damaged` if the record cannot be read
  /// @param epoch the number of the device's start in which it was written
  /// @param change the number of the change since that start
  /// @param file the volume, relative to the device's directory
  /// @param offset in bytes
  /// @param length in bytes
  /// @param headLength of header, name and metadata
  /// @param oldestVolume the oldest volume that may have a record of this object
  /// @param due the container replicas whose listings still need the update
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record LogRecord(
      String kind,
      long epoch,
      long change,
      String file,
      long offset,
      int length,
      int headLength,
      int oldestVolume,
      List<Integer> due) {
    public LogRecord {
      due = List.copyOf(due);
    }
  }

  /// Timestamps in Swift's internal form.
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Clocks(String data, boolean deleted, String contentType, String metadata) {}

  /// The metadata of the object.
  ///
  /// @param dataHeaders belong to the body, and survive a POST
  /// @param metadata is replaced by a POST
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Content(
      String path,
      String contentType,
      long length,
      String etag,
      String crc32c,
      Map<String, String> dataHeaders,
      Map<String, String> metadata) {
    public Content {
      dataHeaders = Collections.unmodifiableMap(new LinkedHashMap<>(dataHeaders));
      metadata = Collections.unmodifiableMap(new LinkedHashMap<>(metadata));
    }
  }

  /// Where the body is.
  ///
  /// @param kind `inline`: in the record itself; `record`: in an older one; `blob`: in its own file
  /// @param file relative to the device's directory
  /// @param offset where the record or the body begins in the file
  /// @param length its length from there
  public record Body(String kind, String file, long offset, long length) {}

  /// A leaf of the digests that replicas compare.
  ///
  /// @param number the first `bits` bits of the hash
  /// @param digest of all objects in it
  public record Leaf(int bits, int number, String digest) {}

  /// The result of one check.
  ///
  /// @param detail a text for people; may be empty
  public record Check(String what, boolean good, String detail) {}

  /// Whether all checks succeeded.
  @JsonProperty("sound")
  public boolean isSound() {
    return checks.stream().allMatch(Check::good);
  }
}
