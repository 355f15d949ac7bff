/// Commands that use the API that every proxy has for its users: `martlet users`, `martlet keys`
/// for access keys, and `martlet access` for rights. Other packages use [UserApi] for the same.
///
/// The caller logs in as a user, which needs none of the cluster's files, or signs with the
/// cluster's secret.
@NullMarked
package org.martlet.cli.user;

import org.jspecify.annotations.NullMarked;
