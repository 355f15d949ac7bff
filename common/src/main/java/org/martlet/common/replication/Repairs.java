package org.martlet.common.replication;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.RecordName;

/// The answer to `GET repairs`: what a device knows to need a repair, oldest first.
///
/// @param dropped how many the device has dropped since it was opened, because its queue was full
public record Repairs(List<Repair> repairs, long dropped) {
  /// Why a record needs a repair; a later reason replaces an earlier one.
  public enum Reason {
    /// Some replicas lack what this device has.
    @JsonProperty("missed")
    MISSED,
    /// The record was stored here, although this device is not a primary for it.
    @JsonProperty("handoff")
    HANDOFF,
    /// The copy here was damaged and is gone.
    @JsonProperty("damaged")
    DAMAGED
  }

  /// @param id grows from repair to repair
  /// @param recorded whether a damaged copy has left a record in its place, such as a [Loss]
  public record Repair(
      long id,
      int policy,
      @JsonProperty("hash") RecordName name,
      Reason reason,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty boolean recorded) {}

  public Repairs {
    repairs = List.copyOf(repairs);
  }
}
