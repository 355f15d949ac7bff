/// Puts the storage service together. A proxy or a storage node opens one
/// [org.martlet.storageservice.wiring.StorageService], and reaches all its parts from there.
@NullMarked
package org.martlet.storageservice.wiring;

import org.jspecify.annotations.NullMarked;
