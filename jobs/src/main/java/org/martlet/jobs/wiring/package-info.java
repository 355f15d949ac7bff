/// Puts the kinds of jobs together for a process.
@NullMarked
package org.martlet.jobs.wiring;

import org.jspecify.annotations.NullMarked;
