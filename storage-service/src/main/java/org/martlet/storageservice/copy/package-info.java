/// Gives a bucket what another store has of one name, and compares the two. [NameCopy] is the way
/// in. Walking a bucket is a job, and the write itself is `object/ForeignWrites`.
///
/// Invariant: no copy replaces, hides or brings back what a client has stored or deleted here.
@NullMarked
package org.martlet.storageservice.copy;

import org.jspecify.annotations.NullMarked;
