/// The jobs that encrypt what is already stored, or move it to another storage policy: their
/// records, the walk over listings, and their parts of the JSON API. How one version is rewritten
/// is in `service.object`.
///
/// Nothing here decides about the safety of data: any step may run twice, or in two proxies at
/// once. See `docs/adr/0035-rewrites.md`.
@NullMarked
package org.martlet.jobs;

import org.jspecify.annotations.NullMarked;
