/// Usage and quota of buckets as metrics, from this server's own listings. Proxies enforce quotas.
@NullMarked
package org.martlet.containerserver.server.usage;

import org.jspecify.annotations.NullMarked;
