/// Bucket replication in the S3 API: its configuration, and the requests of other Martlets. The
/// mirrors themselves are in `storage-service`.
@NullMarked
package org.martlet.proxyserver.s3.replication;

import org.jspecify.annotations.NullMarked;
