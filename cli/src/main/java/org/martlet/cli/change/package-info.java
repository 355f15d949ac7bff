/// The commands of `martlet cluster` that show and change machines and disks.
@NullMarked
package org.martlet.cli.change;

import org.jspecify.annotations.NullMarked;
