/// Stores, caches, watches and maintains scope keys. `KeyServices` puts the parts together.
///
/// Nothing here deletes a key. Only an operator's request replaces one, by a conditional write.
/// The formats and the order of the writes are in `docs/internals/scope-keys.md`.
@NullMarked
package org.martlet.storageservice.keystore;

import org.jspecify.annotations.NullMarked;
