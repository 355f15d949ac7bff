/// Shows a versioned bucket as it was at a time, and puts it back. `Snapshot` decides what a name
/// showed, `RestoreWork` changes the names, and `BucketRestores` is what users can ask for.
///
/// Nothing here writes a body or removes a version. See `docs/adr/0068-restores.md`.
@NullMarked
package org.martlet.jobs.restore;

import org.jspecify.annotations.NullMarked;
