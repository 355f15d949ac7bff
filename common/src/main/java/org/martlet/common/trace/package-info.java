/// Live traces of requests: what a proxy keeps for them, and their messages. `control.trace`
/// carries these between processes.
@NullMarked
package org.martlet.common.trace;

import org.jspecify.annotations.NullMarked;
