/// Mirrors to any S3. Such a store gives versions its own ids and dates, and shows the one that
/// came last. `S3Delivery` decides, over the two sides of one name. The requests are in the module
/// `remote`.
@NullMarked
package org.martlet.storageservice.mirror.s3;

import org.jspecify.annotations.NullMarked;
