/// One request for the root digests of many devices of a server: its messages, the page that
/// answers it, and its client.
///
/// Not here: who asks, and what follows from the answer (`replicator`).
///
/// Invariant: an answer may always be left out. The asker then asks the device itself.
@NullMarked
package org.martlet.common.roots;

import org.jspecify.annotations.NullMarked;
