/// The frame of the admin API at `/api/v1`: typed operations, their router, errors and pages.
///
/// Each operation is a constant beside its handler, in the package of its subject. `JsonRoutes`
/// puts them into one table.
@NullMarked
package org.martlet.proxyserver.admin;

import org.jspecify.annotations.NullMarked;
