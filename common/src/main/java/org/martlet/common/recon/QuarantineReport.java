package org.martlet.common.recon;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.martlet.common.json.OrEmpty;

/// The content of a device's `quarantine/`, as of the last look.
///
/// @param files damaged files, and whole directories that were moved there
/// @param bytes of all of them
/// @param gaps volumes of which a start could not read all entries, and that no check has explained
public record QuarantineReport(
    int files, long bytes, @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty int gaps) {
  public static final QuarantineReport NOTHING = new QuarantineReport(0, 0, 0);
}
