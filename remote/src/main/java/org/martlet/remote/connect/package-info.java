/// Chooses the reader for a remote, and owns the connections.
@NullMarked
package org.martlet.remote.connect;

import org.jspecify.annotations.NullMarked;
