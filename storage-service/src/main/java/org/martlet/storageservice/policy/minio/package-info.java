/// Translates a policy of MinIO into one that means the same by Amazon's rules, for the imports and
/// for `mc admin`. Requests are judged only by the result.
@NullMarked
package org.martlet.storageservice.policy.minio;

import org.jspecify.annotations.NullMarked;
