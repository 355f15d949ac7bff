/// Reads and writes a store by the S3 API, with buckets in the path. Amazon's SDK signs the
/// requests.
@NullMarked
package org.martlet.remote.s3;

import org.jspecify.annotations.NullMarked;
