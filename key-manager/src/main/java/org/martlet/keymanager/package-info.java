/// Clients of key managers, which keep the master keys that wrap the cluster's scope keys. Scope
/// keys and the encryption of objects are in the proxy.
@NullMarked
package org.martlet.keymanager;

import org.jspecify.annotations.NullMarked;
