/// The options that tell commands where a cluster is.
@NullMarked
package org.martlet.cli.options;

import org.jspecify.annotations.NullMarked;
