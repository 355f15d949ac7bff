/// Says whether a client gets the same of a version from two stores. Imports and mirrors share it.
/// It sends no request, and knows nothing of how a copy is made.
///
/// Invariant: what one side was not asked is never equal.
@NullMarked
package org.martlet.storageservice.likeness;

import org.jspecify.annotations.NullMarked;
