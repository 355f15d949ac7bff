/// The other stores that operators have named, sealed among the cluster's own objects. The module
/// `remote` reads them.
@NullMarked
package org.martlet.storageservice.remote;

import org.jspecify.annotations.NullMarked;
