/// `martlet cluster init`, `invite` and `join`: the commands that make a machine part of a cluster.
///
/// The secrets travel by `admission`; `cluster apply` then moves data to the machine. Invariant:
/// each command can be repeated, and completes what an interrupted one has left.
@NullMarked
package org.martlet.launcher.membership;

import org.jspecify.annotations.NullMarked;
