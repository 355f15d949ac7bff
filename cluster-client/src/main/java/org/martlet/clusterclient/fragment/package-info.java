/// Writes and reads bodies that lie in fragments: `docs/internals/erasure-requests.md`.
/// [FragmentQuorum], [UploadPlan], [ReadPlan] and [SourceChoice] decide without sockets or clocks.
///
/// Not here: the records that name these bodies, repair and removal.
@NullMarked
package org.martlet.clusterclient.fragment;

import org.jspecify.annotations.NullMarked;
