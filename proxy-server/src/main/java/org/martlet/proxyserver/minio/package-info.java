/// MinIO's admin API, as `mc admin` and `mc quota` speak it, for the account of the signer.
///
/// It only translates: `auth.manage` and `usage` decide the rights, and store the changes. The
/// protocol was observed between mc 2025-08-13 and MinIO 2025-01-20.
@NullMarked
package org.martlet.proxyserver.minio;

import org.jspecify.annotations.NullMarked;
