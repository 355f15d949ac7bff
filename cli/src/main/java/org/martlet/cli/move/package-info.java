/// `martlet storage-policy`, and how commands show the proxies' jobs that rewrite stored objects.
@NullMarked
package org.martlet.cli.move;

import org.jspecify.annotations.NullMarked;
