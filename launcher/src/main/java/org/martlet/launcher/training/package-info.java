/// The run from which the JVM makes `martlet.aot`. The script `martlet` starts it for
/// `make-archive`.
@NullMarked
package org.martlet.launcher.training;

import org.jspecify.annotations.NullMarked;
