/// Rebuilds lost listings from the objects' records and the copies of the settings. What other
/// replicas still have, `replicator` brings.
@NullMarked
package org.martlet.background.rebuild;

import org.jspecify.annotations.NullMarked;
