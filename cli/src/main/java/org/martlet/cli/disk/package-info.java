/// `martlet disk`: the commands that change the disks of a running machine.
///
/// They make devices, keep the home and the cluster's record up to date, and ask the machine's
/// servers to open or close a device. How a server does that is in `control.device`; data moves
/// by `change`. Nothing here erases data.
@NullMarked
package org.martlet.cli.disk;

import org.jspecify.annotations.NullMarked;
