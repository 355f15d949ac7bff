/// Looking at a running cluster and steering its background work, over HTTP: `martlet status`,
/// `martlet repair`, `martlet log`.
///
/// Not here: single devices and objects (`device`). All facts come from the servers' answers at
/// `/recon`; nothing is read from disks.
@NullMarked
package org.martlet.control.status;

import org.jspecify.annotations.NullMarked;
