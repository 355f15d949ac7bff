/// What accounts and buckets use, and their quotas, for the APIs that administer.
///
/// The rights are those of the same requests in Swift's API. `storage-service` enforces the quotas.
@NullMarked
package org.martlet.proxyserver.usage;

import org.jspecify.annotations.NullMarked;
