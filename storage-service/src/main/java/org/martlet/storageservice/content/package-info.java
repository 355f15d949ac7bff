/// Whether a version can be read with all of its parts, segments and fragments, and the repair of
/// those from another store. Repair between the replicas of one cluster is in `replicator`.
@NullMarked
package org.martlet.storageservice.content;

import org.jspecify.annotations.NullMarked;
