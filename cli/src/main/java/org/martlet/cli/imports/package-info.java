/// The commands below `martlet import`, which steer the cluster's job. No object passes through
/// them. The plan, and the import of MinIO's archives, are in `declare`.
@NullMarked
package org.martlet.cli.imports;

import org.jspecify.annotations.NullMarked;
