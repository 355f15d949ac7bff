/// `martlet encryption`: the commands for encryption at rest. Proxies do the work, so no unwrapped
/// scope key comes here.
@NullMarked
package org.martlet.cli.encryption;

import org.jspecify.annotations.NullMarked;
