/// What operators can do without a user of the account: sign requests with the cluster's secret,
/// and borrow a short-lived S3 key for an account's buckets.
///
/// Nothing here is stored in the cluster.
@NullMarked
package org.martlet.proxyserver.auth.operator;

import org.jspecify.annotations.NullMarked;
