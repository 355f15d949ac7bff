/// Requests about the fragments of coded bodies: `docs/internals/protocol/fragments.md`.
///
/// Not here: the records that name those bodies (`object`), and who decides that a fragment is
/// garbage or needs a repair (`background`, `replicator`).
@NullMarked
package org.martlet.objectserver.server.fragment;

import org.jspecify.annotations.NullMarked;
