/// What the readers of S3 and Swift share: requests that only read and are repeated, and the checks
/// of responses and pages. A source is trusted with its data, but not with memory or time.
@NullMarked
package org.martlet.remote.wire;

import org.jspecify.annotations.NullMarked;
