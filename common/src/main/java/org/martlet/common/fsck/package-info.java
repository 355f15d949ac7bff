/// What `martlet fsck` and the proxies say to each other. The check itself is in `jobs`.
@NullMarked
package org.martlet.common.fsck;

import org.jspecify.annotations.NullMarked;
