/// The devices of a running server: finds their directories, and opens, watches and closes them.
@NullMarked
package org.martlet.control.device;

import org.jspecify.annotations.NullMarked;
