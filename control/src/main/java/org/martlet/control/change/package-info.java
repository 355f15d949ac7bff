/// The commands that show the cluster's record and carry it out: `martlet cluster show`, `apply`,
/// `remove` and `adopt`, and the same for the web console.
///
/// `layout` decides what a change is, and `cluster` stores the record. Invariant: a command keeps
/// no state of its own, so it can be interrupted, repeated, and run twice at once.
@NullMarked
package org.martlet.control.change;

import org.jspecify.annotations.NullMarked;
