/// The requests that set a bucket's inventories: which lists of its content it writes to another
/// one, and when.
///
/// Not here: the search for inventories that are due (`background`), and their reports (`jobs`).
@NullMarked
package org.martlet.proxyserver.s3.inventory;

import org.jspecify.annotations.NullMarked;
