/// `martlet apply`: makes users, access keys and buckets what a file says. `martlet import`
/// plans the same kind of steps for MinIO's archives and for remotes (`SourcePlan`), but only
/// creates.
///
/// Each entry of the checked file compares itself with the cluster and adds to a plan, which
/// changes nothing until all have done so. Everything goes through a proxy's public APIs.
@NullMarked
package org.martlet.cli.declare;

import org.jspecify.annotations.NullMarked;
