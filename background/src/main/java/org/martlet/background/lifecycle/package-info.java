/// Removes or moves objects that are due by the rules of their containers.
///
/// Container servers have an index by age for containers with rules on each device. This package
/// reads the due objects from it. docs/adr/0015-lifecycle.md has the reasons.
///
/// Invariant: a day counts only when most of a container's machines have reached it, and a removal
/// is older than anything that a client may write in the meantime.
@NullMarked
package org.martlet.background.lifecycle;

import org.jspecify.annotations.NullMarked;
