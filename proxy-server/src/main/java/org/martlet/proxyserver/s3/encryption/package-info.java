/// Server-side encryption in requests and responses: the headers of SSE-S3, SSE-KMS and SSE-C, and
/// their errors. `service.seal` encrypts, and `settings` has a bucket's default.
@NullMarked
package org.martlet.proxyserver.s3.encryption;

import org.jspecify.annotations.NullMarked;
