/// Swift's container sync: the cluster's realms, and both ends of a name's transfer. A container
/// that sends has a mirror, whose queue and walk are elsewhere. The protocol is in the module
/// `remote`.
@NullMarked
package org.martlet.storageservice.sync;

import org.jspecify.annotations.NullMarked;
