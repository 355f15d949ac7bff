/// The admin API's operations on remotes.
@NullMarked
package org.martlet.proxyserver.remote;

import org.jspecify.annotations.NullMarked;
