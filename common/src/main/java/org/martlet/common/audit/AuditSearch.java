package org.martlet.common.audit;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Finds entries in the audit logs of a cluster's processes.
///
/// - Threads: any; blocks.
@FunctionalInterface
public interface AuditSearch {
  /// @param entries the newest first, as their lines have them
  /// @param next the position before which the next page begins, if there are older entries
  /// @param missing whose entries the page may lack
  @JsonInclude(NON_ABSENT)
  record Page(
      List<JsonNode> entries, Optional<String> next, List<Asked> sources, List<Missing> missing) {}

  /// A process, and where its entries go.
  record Asked(String server, String host, boolean files, boolean receiver) {}

  record Missing(String server, String reason) {}

  /// @return empty if too many searches are running
  Optional<Page> find(AuditQuery query) throws InterruptedException;
}
