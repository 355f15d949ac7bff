/// Reads the records and stored bytes of several devices without a server, rings or listings, and
/// changes nothing on them. Encryption and large objects are left to `cli/salvage`.
@NullMarked
package org.martlet.objectserver.salvage;

import org.jspecify.annotations.NullMarked;
