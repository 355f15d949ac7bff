/// The protocol of Swift's container sync: realms, the signature, and the requests to a container
/// of another cluster. What is sent is decided in `storage-service`.
@NullMarked
package org.martlet.remote.sync;

import org.jspecify.annotations.NullMarked;
