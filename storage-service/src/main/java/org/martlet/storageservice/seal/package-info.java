/// The formats of encrypted objects: frames, wrapped object keys, sealed attributes. They are part
/// of the disk format, see `docs/internals/encryption.md`. Nothing here talks to devices or key
/// managers: `object` does the one, and `scope` the other.
@NullMarked
package org.martlet.storageservice.seal;

import org.jspecify.annotations.NullMarked;
