/// The checksums of the S3 API, for uploads and imports: how each is computed, combined from those
/// of parts, and stored. Reading them from a request is the proxy's job.
@NullMarked
package org.martlet.storageservice.checksum;

import org.jspecify.annotations.NullMarked;
