/// Notices a disk that has missed more than it knows: one that was replaced, or an old image of
/// itself. Each disk is stamped every few seconds, and the other disks of its machine and a few
/// other servers remember its last stamp.
///
/// Invariant: nobody hears of a stamp before it is durable, so a crash costs no disk its vote.
/// Source: `docs/adr/0039-the-disks-are-the-truth.md`.
@NullMarked
package org.martlet.control.witness;

import org.jspecify.annotations.NullMarked;
