/// The messages by which a device tells background services their work: what has expired, is
/// misplaced, old or deleted, and what waits in its queue.
///
/// - Source: `docs/internals/protocol/services.md`.
///
/// Not here: what replicas say to each other, which is in `replication`.
@NullMarked
package org.martlet.common.work;

import org.jspecify.annotations.NullMarked;
