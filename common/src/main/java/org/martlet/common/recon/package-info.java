/// What storage servers report about their state, as records for writers and readers alike:
/// `docs/internals/protocol/monitoring.md`.
///
/// Not here: the reports that only `control` writes and reads.
@NullMarked
package org.martlet.common.recon;

import org.jspecify.annotations.NullMarked;
