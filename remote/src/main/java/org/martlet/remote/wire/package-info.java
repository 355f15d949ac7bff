/// What the clients of S3 and Swift share: reads that are repeated, writes that are not, and the
/// checks of responses and pages. A source is trusted with its data, but not with memory or time.
@NullMarked
package org.martlet.remote.wire;

import org.jspecify.annotations.NullMarked;
