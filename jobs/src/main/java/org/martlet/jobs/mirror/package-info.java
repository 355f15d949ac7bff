/// The walks that make mirrors complete, and compare their two sides. The queues of the devices
/// only make them quick.
///
/// Invariant: a mirror's holds move only after a walk in which every row was sent, or refused for a
/// lasting reason.
///
/// Source: `docs/adr/0066-walks-and-the-horizon.md`.
@NullMarked
package org.martlet.jobs.mirror;

import org.jspecify.annotations.NullMarked;
