/// What users may choose for their bodies: an object's storage class, and a change of a bucket's
/// storage policy in place.
///
/// Not here: how a body gets into its policy (`service.object`).
///
/// Invariant: only a class that a policy has is stored, and `STANDARD` never.
@NullMarked
package org.martlet.storageservice.classes;

import org.jspecify.annotations.NullMarked;
