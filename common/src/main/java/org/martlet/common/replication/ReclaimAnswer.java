package org.martlet.common.replication;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;

/// The answer to `POST reclaim`: how many deleted rows and listings a device has forgotten.
///
/// @param next the listing at which it goes on; empty at the end
/// @param after the row of that listing; empty for its beginning
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record ReclaimAnswer(
    long rows, long listings, Optional<ObjectHash> next, Optional<String> after) {}
