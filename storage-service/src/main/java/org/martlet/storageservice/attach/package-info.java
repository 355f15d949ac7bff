/// Shows an attached bucket as if its import were complete: misses read through, listings are
/// merged, and changes copy their name first. [Attachments] is the way in. The copy itself is in
/// `copy`, and the layers above check rights.
///
/// Invariant: the source speaks only for what has no record here, not even a tombstone.
@NullMarked
package org.martlet.storageservice.attach;

import org.jspecify.annotations.NullMarked;
