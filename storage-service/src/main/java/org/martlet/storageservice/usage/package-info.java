/// The usage that no container or account server counts: the parts of open multipart uploads.
/// [OpenPartsCount] finds them in listings, [OpenPartsCache] keeps the results for a proxy.
@NullMarked
package org.martlet.storageservice.usage;

import org.jspecify.annotations.NullMarked;
