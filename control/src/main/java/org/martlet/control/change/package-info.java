/// Plans the changes of the cluster layout and carries them out, for `martlet cluster` and for the
/// web console.
///
/// `layout` decides what a change is, and `cluster` stores the layout. Invariant: a command keeps
/// no state of its own, so it can be interrupted, repeated, and run twice at once.
@NullMarked
package org.martlet.control.change;

import org.jspecify.annotations.NullMarked;
