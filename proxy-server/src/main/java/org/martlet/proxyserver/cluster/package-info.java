/// The admin API's operations on the cluster: status, logs, jobs, event receivers, machines, disks,
/// plans and rings. `control` does the work.
///
/// A request can only name servers that the cluster knows: none chooses where the proxy connects.
@NullMarked
package org.martlet.proxyserver.cluster;

import org.jspecify.annotations.NullMarked;
