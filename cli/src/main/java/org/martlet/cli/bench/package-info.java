/// `martlet bench`: has the servers measure their hardware, sends requests through a proxy, and
/// names the slowest part.
///
/// Not here: the measuring of disks and links (`control`).
@NullMarked
package org.martlet.cli.bench;

import org.jspecify.annotations.NullMarked;
