/// The MD5 of long bodies, computed beside their requests, and for several of them at once.
///
/// `Md5Groups` hands out an `Md5Stream` for each body. `Md5Trial` decides whether `VectorMd5` is
/// used; the JDK's MD5 is the fallback. Who needs a digest of what is decided in `service.object`.
@NullMarked
package org.martlet.storageservice.digest;

import org.jspecify.annotations.NullMarked;
