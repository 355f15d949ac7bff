/// The places in which a machine has disks, and what the rings have on them.
@NullMarked
package org.martlet.control.disk;

import org.jspecify.annotations.NullMarked;
