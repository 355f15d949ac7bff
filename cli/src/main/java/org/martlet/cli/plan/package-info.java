/// `martlet plan`: usable space, repair time and durability of a cluster that need not exist. It is
/// pure arithmetic; `docs/run/plan.md` states the model.
@NullMarked
package org.martlet.cli.plan;

import org.jspecify.annotations.NullMarked;
