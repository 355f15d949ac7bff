/// Scope keys as their users see them, and the configuration that says which key an object gets.
/// A master key in a key manager wraps scope keys, from which the keys of objects are derived.
///
/// `service.keystore` stores and caches them; `service.seal` encrypts with them.
@NullMarked
package org.martlet.storageservice.scope;

import org.jspecify.annotations.NullMarked;
