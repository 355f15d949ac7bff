/// Removes fragments that no record names: `docs/internals/erasure-removal.md`.
///
/// Not here: when a device may deny a body or drop a fragment, which it checks itself; fragments
/// that are on the wrong device.
///
/// Invariant: a fragment goes only after all primaries of its record have denied it twice, `grace`
/// apart, by the same ring and from the same disks. In every other case it stays.
@NullMarked
package org.martlet.replicator.sweep;

import org.jspecify.annotations.NullMarked;
