/// The encryption of messages in MinIO's admin API, for its servers and its clients. It knows
/// neither HTTP nor what the messages say.
@NullMarked
package org.martlet.proxyserver.minio.cipher;

import org.jspecify.annotations.NullMarked;
