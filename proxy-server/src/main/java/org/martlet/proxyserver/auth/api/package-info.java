/// The admin API's operations on users, groups, access keys and policies. They translate between
/// JSON and `manage`, which decides.
@NullMarked
package org.martlet.proxyserver.auth.api;

import org.jspecify.annotations.NullMarked;
