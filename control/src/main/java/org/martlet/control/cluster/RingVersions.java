package org.martlet.control.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.martlet.common.json.OrEmpty;

/// The response to `GET /rings`.
///
/// @param instance identifies the process
/// @param rings by name
public record RingVersions(String instance, Map<String, State> rings) {
  /// @param md5 of the file
  /// @param settled whether the server has moved all data that this version places elsewhere
  /// @param complete whether it has also found that no replica of its data is missing
  /// @param holds whether its report of replication names partitions with held records; absent
  ///     means no
  public record State(
      long version,
      String md5,
      int partPower,
      int devices,
      boolean settled,
      boolean complete,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty boolean holds) {}
}
