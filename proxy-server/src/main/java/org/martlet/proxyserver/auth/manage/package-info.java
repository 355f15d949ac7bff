/// The administration of users, groups, access keys and policies: who may do what, and what the
/// audit log says of it. The APIs only translate; `users`, `keys` and `policy` store.
@NullMarked
package org.martlet.proxyserver.auth.manage;

import org.jspecify.annotations.NullMarked;
