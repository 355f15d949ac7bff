/// The repair of coded bodies: each device gets the fragments whose primary it is, and hands over
/// all others. See `docs/internals/erasure-repair.md`.
///
/// `Homes`, `Spread`, `Digests` and `Liveness` are pure rules. `FragmentRepair` is the entry.
///
/// Not here: the removal of bodies that no record names (`sweep`), and the threads (`run`).
@NullMarked
package org.martlet.replicator.fragment;

import org.jspecify.annotations.NullMarked;
