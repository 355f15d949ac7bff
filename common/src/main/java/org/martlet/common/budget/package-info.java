/// Shares each disk between clients and background work: `docs/internals/budgets.md`.
///
/// The server that has a disk decides when background work may use it, whichever machine sends the
/// work. The limits of a whole machine, and its pause, are in `peer.Budget`.
///
/// Invariant: no work waits here without a bound, and none holds a turn while it waits for another.
@NullMarked
package org.martlet.common.budget;

import org.jspecify.annotations.NullMarked;
