/// The holds of imports and mirrors on the tombstones of their buckets.
///
/// Invariant: a hold is written before the setting that needs it, and ends a day after that.
@NullMarked
package org.martlet.storageservice.hold;

import org.jspecify.annotations.NullMarked;
