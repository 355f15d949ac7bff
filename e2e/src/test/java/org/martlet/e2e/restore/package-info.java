/// Clusters of `martlet cluster`, with 4+2 and encryption, that lose homes, get old disks back and
/// change their addresses. Each machine is a process at a loopback address.
@NullMarked
package org.martlet.e2e.restore;

import org.jspecify.annotations.NullMarked;
