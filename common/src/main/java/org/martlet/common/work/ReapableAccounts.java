package org.martlet.common.work;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;

/// The answer to `GET deleted`: accounts that are marked as deleted and still list containers.
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record ReapableAccounts(@JsonProperty("accounts") List<Deleted> items, Optional<String> next)
    implements Page<ReapableAccounts.Deleted> {
  /// @param deleted when it was deleted
  public record Deleted(ObjectHash hash, String account, Timestamp deleted, long containers) {}
}
