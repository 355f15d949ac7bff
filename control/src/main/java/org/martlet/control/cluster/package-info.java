/// The settings that all servers of a cluster share: the hash secrets, the cluster's secret, the
/// policies, and the places of the rings. Also sends and receives rings while a server runs, on
/// request and by push ([org.martlet.control.cluster.RingPage]) or by fetching
/// ([org.martlet.control.cluster.RingFetching]).
@NullMarked
package org.martlet.control.cluster;

import org.jspecify.annotations.NullMarked;
