/// Mirrors: [Mirrors] keeps their records, and [Mirroring] sends or compares one version, through
/// the [Destination] of the mirror's kind. The queue and the walk decide when.
///
/// Invariant: a mirror sends state, never operations. So it may send anything again, and in any
/// order.
@NullMarked
package org.martlet.storageservice.mirror;

import org.jspecify.annotations.NullMarked;
