/// This build takes over from an earlier one: a running cluster, and the files of a machine.
@NullMarked
package org.martlet.e2e.upgrade;

import org.jspecify.annotations.NullMarked;
