/// What buckets and versions store about mirrors: a [Mirror] at the source, an [Inflow] at the
/// destination, and each version's [ReplicationStatus]. All of it is pure. `storage-service` sends
/// and receives.
@NullMarked
package org.martlet.common.mirror;

import org.jspecify.annotations.NullMarked;
