/// The commands that look at a running cluster and steer its background work, and their sheets.
@NullMarked
package org.martlet.cli.status;

import org.jspecify.annotations.NullMarked;
