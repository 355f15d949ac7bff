/// What the object server and the container server of one process do for each other on a disk that
/// they share: a row needs no sync of its own there, because the object's log has it.
///
/// `docs/adr/0030-one-sync.md` has the reasons. Rows for other disks are in `protocol`.
@NullMarked
package org.martlet.common.ownrows;

import org.jspecify.annotations.NullMarked;
