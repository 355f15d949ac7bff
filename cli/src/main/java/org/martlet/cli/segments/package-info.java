/// `martlet segments`: unreferenced segments of large objects.
///
/// Not here: how they are found and removed
/// (`org.martlet.background.segments.SegmentScan`).
@NullMarked
package org.martlet.cli.segments;

import org.jspecify.annotations.NullMarked;
